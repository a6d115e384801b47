// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"

	v1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
)

// gpuMilli is the resource for the trace's GPUs: thousandths of a GPU, summed up for each node.
const gpuMilli v1.ResourceName = "alibabacloud.com/gpu-milli"

const mebibyte = 1 << 20

// The demo takes every sixth node and every sixteenth pod of the trace, so that a run takes seconds.
const (
	nodeStep, podStep         = 6, 16
	sampledNodes, sampledPods = 203, 510
)

// A node or pod of the trace: its name and what it offers or asks for.
type item struct {
	name      string
	resources v1.ResourceList
}

// workload is the cluster and the pods of the parts 3 and 5.
type workload struct {
	nodes, pods []item
	origin      string // a sentence for the user, of at most 77 characters
}

// publicData returns the folder with public traces, or "" if the user has named none.
func publicData() string { return os.Getenv("TIGHTFIT_DATA") }

// loadWorkload samples the OpenB trace in the data folder. Without a folder it draws a workload of the same size.
func loadWorkload(data string) (workload, error) {
	if data == "" {
		return drawWorkload(), nil
	}
	nodes, err := readNodes(filepath.Join(data, "openb/openb_node_list_gpu_node.csv"))
	var pods []item
	if err == nil {
		pods, err = readPods(filepath.Join(data, "openb/openb_pod_list_default.csv"))
	}
	if err == nil && (len(every(nodeStep, nodes)) != sampledNodes || len(every(podStep, pods)) != sampledPods) {
		err = fmt.Errorf("the lists in %s have %d nodes and %d pods, and are not the published ones", data, len(nodes), len(pods))
	}
	if err != nil {
		return workload{}, fmt.Errorf("TIGHTFIT_DATA: %w\ndocs/results.md says where to get the files", err)
	}
	return workload{every(nodeStep, nodes), every(podStep, pods),
		"They are a sample of OpenB, the trace of a production GPU cluster."}, nil
}

// every returns the first item and then each step-th one.
func every(step int, items []item) (sample []item) {
	for i := 0; i < len(items); i += step {
		sample = append(sample, items[i])
	}
	return sample
}

// readNodes reads a list of nodes of the OpenB trace.
func readNodes(path string) ([]item, error) {
	return readItems(path, []string{"sn", "cpu_milli", "memory_mib", "gpu"}, func(v []int64) v1.ResourceList {
		return allocatable(v[0], v[1], v[2])
	})
}

func allocatable(milliCPU, memoryMiB, gpus int64) v1.ResourceList {
	list := amounts(milliCPU, memoryMiB, gpus*1000)
	list[v1.ResourcePods] = *resource.NewQuantity(1001, resource.DecimalSI) // as the trace's authors set it
	return list
}

// readPods reads a list of pods of the OpenB trace.
func readPods(path string) ([]item, error) {
	return readItems(path, []string{"name", "cpu_milli", "memory_mib", "num_gpu", "gpu_milli"}, func(v []int64) v1.ResourceList {
		return amounts(v[0], v[1], v[2]*v[3])
	})
}

func amounts(milliCPU, memoryMiB, gpu int64) v1.ResourceList {
	list := v1.ResourceList{}
	if milliCPU > 0 {
		list[v1.ResourceCPU] = *resource.NewMilliQuantity(milliCPU, resource.DecimalSI)
	}
	if memoryMiB > 0 {
		list[v1.ResourceMemory] = *resource.NewQuantity(memoryMiB*mebibyte, resource.BinarySI)
	}
	if gpu > 0 {
		list[gpuMilli] = *resource.NewQuantity(gpu, resource.DecimalSI)
	}
	return list
}

// readItems reads a CSV file that begins with the given columns: a name, then numbers.
func readItems(path string, columns []string, resources func([]int64) v1.ResourceList) ([]item, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	reader := csv.NewReader(file)
	header, err := reader.Read()
	if err != nil {
		return nil, fmt.Errorf("%s:1: %w", path, err)
	}
	for i, want := range columns {
		if i >= len(header) || header[i] != want {
			return nil, fmt.Errorf("%s:1: column %d: expected %s", path, i+1, want)
		}
	}
	var items []item
	for {
		record, err := reader.Read()
		if errors.Is(err, io.EOF) {
			return items, nil
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		line, _ := reader.FieldPos(0)
		values := make([]int64, len(columns)-1)
		for i := range values {
			if values[i], err = strconv.ParseInt(record[i+1], 10, 32); err != nil || values[i] < 0 {
				return nil, fmt.Errorf("%s:%d: %s: expected a number from 0 to %d, found %q", path, line, columns[i+1], 1<<31-1, record[i+1])
			}
		}
		items = append(items, item{record[0], resources(values)})
	}
}

// amount is a quantity as kube-scheduler counts it: milli-CPU for cpu, base units for all else.
func amount(list v1.ResourceList, name v1.ResourceName) int64 {
	quantity := list[name]
	if name == v1.ResourceCPU {
		return quantity.MilliValue()
	}
	return quantity.Value()
}
