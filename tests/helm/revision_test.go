// SPDX-License-Identifier: Apache-2.0

package helm

import (
	"reflect"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/yaml"
)

func TestEachPodHasItsOwnConfiguration(t *testing.T) {
	const values = "policy: pack-gpus"
	var deployment appsv1.Deployment
	if err := yaml.UnmarshalStrict([]byte(release{namespace: "own", values: values}.mustRender(t)["deployment.yaml"]), &deployment); err != nil {
		t.Fatal(err)
	}
	pod := deployment.Spec.Template
	key := strings.Split(pod.Spec.Volumes[0].DownwardAPI.Items[0].FieldRef.FieldPath, "'")[1]
	if !reflect.DeepEqual(parsed(t, pod.Annotations[key])["profiles"], configOf(t, values)["profiles"]) {
		t.Errorf("the pod starts from %q", pod.Annotations[key])
	}
}

func TestAnOlderImageGetsWhatItReads(t *testing.T) {
	for _, policy := range []string{"best-fit", "pack-gpus", "pack-gpus-spread-cpu", "pack-jobs", "pack-nodes-scale-in"} {
		for tag, suffix := range map[string]string{"0.2.0-k8s1.37": "-0.2", "0.3.0-k8s1.35": "-0.3", "v0.3.0": "-0.3", "0.1.0-arm64": "-0.2", "0.3.7": "", "mine": ""} {
			if policy == "pack-jobs" || policy == "pack-nodes-scale-in" {
				suffix = ""
			}
			if !reflect.DeepEqual(configOf(t, "image: {tag: "+tag+"}\npolicy: "+policy), configOf(t, "policy: "+policy+suffix)) {
				t.Errorf("with the tag %s, %s is not %s", tag, policy, policy+suffix)
			}
		}
	}
	for args, since := range map[string]string{
		"policy: pack-gpus": "0.4", "protectReplicas: true": "0.4", "scarceResources: [{name: a.io/b, avoidNodes: true}]": "0.4",
		"replicaLimits: []": "0.3", "rules: [{scarceResources: []}]": "0.3", "scoringStrategy: {type: BestFit}": "0.3",
		"scoringStrategy: {type: BestFit, resources: [{name: cpu, largestNode: 8}]}": "0.2", "": "0.2",
	} {
		for _, version := range []string{"0.2", "0.3", "0.4"} {
			_, err := render("image: {tag: " + version + ".0-k8s1.37}\nconfig: {profiles: [{schedulerName: a, pluginConfig: [{name: TightFit, args: {" + args + "}}]}]}")
			if (err != nil) != (version < since) || err != nil && !strings.Contains(err.Error(), "does not know") {
				t.Errorf("%s with %s: got %v", args, version, err)
			}
		}
	}
}
