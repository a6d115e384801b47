// SPDX-License-Identifier: Apache-2.0

package scene

import (
	"encoding/json"
	"fmt"
	"os"

	v1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// ReadList reads a cluster from a file with a List in JSON. It leaves out kinds that a scene does not have, and the
// scene has no configuration.
func ReadList(path string) (*Scene, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var list struct{ Items []json.RawMessage }
	if err := json.Unmarshal(text, &list); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	s := &Scene{}
	var pods []*v1.Pod
	readers := map[string]func([]byte) error{
		"Node": into(&s.Nodes), "Pod": into(&pods), "Namespace": into(&s.Namespaces), "Service": into(&s.Services),
		"ReplicationController": into(&s.ReplicationControllers), "ReplicaSet": into(&s.ReplicaSets), "StatefulSet": into(&s.StatefulSets),
		"PodDisruptionBudget": into(&s.DisruptionBudgets), "PersistentVolumeClaim": into(&s.Claims), "PersistentVolume": into(&s.Volumes),
		"StorageClass": into(&s.StorageClasses), "CSINode": into(&s.CSINodes), "CSIDriver": into(&s.CSIDrivers),
		"CSIStorageCapacity": into(&s.StorageCapacities), "VolumeAttachment": into(&s.Attachments),
	}
	for i, item := range list.Items {
		var identity metav1.TypeMeta
		err := json.Unmarshal(item, &identity)
		if read := readers[identity.Kind]; err == nil && read != nil {
			err = read(item)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: items[%d]: %w", path, i, err)
		}
	}
	for _, pod := range pods {
		if pod.Spec.NodeName == "" {
			s.Pending = append(s.Pending, pod)
		} else {
			s.Pods = append(s.Pods, pod)
		}
	}
	return s, nil
}

func into[T any](all *[]*T) func([]byte) error {
	return func(text []byte) error {
		object := new(T)
		*all = append(*all, object)
		return json.Unmarshal(text, object)
	}
}
