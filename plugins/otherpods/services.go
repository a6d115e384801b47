// SPDX-License-Identifier: Apache-2.0

package otherpods

import (
	"reflect"

	v1 "k8s.io/api/core/v1"
	corelisters "k8s.io/client-go/listers/core/v1"
	fwk "k8s.io/kube-scheduler/framework"

	"tightfit.dev/plugins/internal/services"
)

// podServices shows the in-tree plugin only the Services of the pod that it is working on. The zero value leaves it all.
type podServices struct {
	index  *services.Index
	lister *corelisters.ServiceLister // the plugin's own field
}

// podServicesOf finds the plugin's private lister, which it has only with default constraints. A factory of informers
// cannot be wrapped to the same end, because its types differ between minors.
func podServicesOf(inTree fwk.Plugin, handle fwk.Handle) podServices {
	field := reflect.ValueOf(inTree).Elem().FieldByName("services")
	if !field.IsValid() || field.Type() != reflect.TypeFor[corelisters.ServiceLister]() || field.IsNil() {
		return podServices{}
	}
	return podServices{services.NewIndex(handle.SharedInformerFactory().Core().V1().Services()),
		(*corelisters.ServiceLister)(field.Addr().UnsafePointer())}
}

// show narrows the Services to those of the pod, or shows all again for nil. The plugin must not be running.
func (s podServices) show(pod *v1.Pod) {
	if s.lister != nil {
		*s.lister = s.index.For(pod)
	}
}
