// SPDX-License-Identifier: Apache-2.0

package preflight

import (
	"encoding/json"

	"sigs.k8s.io/yaml"
)

// Kubeconfig returns clientConnection.kubeconfig of a configuration file, or "" if it has none. Unlike Check, it does
// not depend on feature gates, and fails only if the file cannot be read or parsed. It is safe for concurrent use.
func Kubeconfig(file string) (string, error) {
	text, err := read(file)
	if err != nil {
		return "", err
	}
	var configuration struct{ ClientConnection struct{ Kubeconfig string } }
	if json.Unmarshal(text, &configuration) != nil { // not all JSON is YAML
		err = yaml.Unmarshal(text, &configuration)
	}
	return configuration.ClientConnection.Kubeconfig, err
}
