// SPDX-License-Identifier: Apache-2.0

package devices

import (
	"fmt"
	"reflect"

	resourceapi "k8s.io/api/resource/v1"
	draapi "k8s.io/dynamic-resource-allocation/api"
	"k8s.io/dynamic-resource-allocation/cel"
)

// The scheduler lists ResourceSlices in the type of the API, and from 1.38 on in an internal one, which its CEL needs
// too. These functions take a pointer to either.

// published returns the slice in the type of the API.
func published(listed any) (*resourceapi.ResourceSlice, error) {
	switch slice := listed.(type) {
	case *resourceapi.ResourceSlice:
		return slice, nil
	case *draapi.ResourceSlice:
		converted := &resourceapi.ResourceSlice{}
		if err := draapi.Convert_api_ResourceSlice_To_v1_ResourceSlice(slice, converted, nil); err != nil {
			return nil, fmt.Errorf("ResourceSlice %s: %w", slice.Name, err)
		}
		return converted, nil
	}
	return nil, fmt.Errorf("this release of Kubernetes lists a ResourceSlice as %T", listed)
}

// CELDevice returns the i-th device of a slice for the selectors of the linked Kubernetes.
// REQUIRES: the slice has the type in which its scheduler lists them.
func CELDevice(listed any, i int) (made cel.Device) {
	switch slice := listed.(type) {
	case *resourceapi.ResourceSlice:
		device := &slice.Spec.Devices[i]
		made = cel.Device{Driver: slice.Spec.Driver, AllowMultipleAllocations: device.AllowMultipleAllocations}
		assign(&made.Attributes, device.Attributes)
		assign(&made.Capacity, device.Capacity)
	case *draapi.ResourceSlice:
		device := &slice.Spec.Devices[i]
		made = cel.Device{Driver: slice.Spec.Driver.String(), AllowMultipleAllocations: device.AllowMultipleAllocations}
		assign(&made.Attributes, device.Attributes)
		assign(&made.Capacity, device.Capacity)
		const lookup = "LookupUniqueString"
		reflect.ValueOf(&made).Elem().FieldByName(lookup).Set(reflect.ValueOf(slice).MethodByName(lookup))
	}
	return made
}

// assign lets both cases compile with every minor, although the types are equal in only one of them.
func assign[T any](to *T, value any) { *to = value.(T) }
