// SPDX-License-Identifier: Apache-2.0

package helm

import (
	"reflect"
	"regexp"
	"testing"

	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/strvals"
	"sigs.k8s.io/yaml"
)

// An end-to-end test rolls these files out. The helm command has written them, so only their objects are compared.
func TestFixturesOfHelmCreate(t *testing.T) {
	created, err := chartutil.Create("web", t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	command := regexp.MustCompile(`(?m)^# helm template shop web -n shop --set (\S+)$`)
	for _, name := range []string{"install.yaml", "stalls.yaml", "finishes.yaml"} {
		stored := textOf(t, fixtures+"helm-create/"+name)
		found := command.FindStringSubmatch(stored)
		if found == nil {
			t.Fatalf("%s does not name its command", name)
		}
		values, err := strvals.Parse(found[1])
		if err != nil {
			t.Fatal(err)
		}
		text, err := yaml.Marshal(values)
		if err != nil {
			t.Fatal(err)
		}
		made := release{name: "shop", chart: created, namespace: "shop", values: string(text)}.mustRender(t).documents()
		if want := objects(t, made); len(want) == 0 || !reflect.DeepEqual(objects(t, stored), want) {
			t.Errorf("%s differs from what Helm renders:\n%s", name, made)
		}
	}
}
