// SPDX-License-Identifier: Apache-2.0

package scheduler

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"time"

	"github.com/spf13/pflag"
	utilversion "k8s.io/apimachinery/pkg/util/version"
	apiversion "k8s.io/apimachinery/pkg/version"
	"k8s.io/client-go/discovery"
	clientfeatures "k8s.io/client-go/features"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"tightfit.dev/plugins/preflight"
)

// apiServer is the one that kube-scheduler will connect to.
type apiServer struct {
	client rest.Interface       // nil if there is no way to connect; kube-scheduler stops then
	minor  *utilversion.Version // nil until it has answered
	err    error                // why either is nil
}

var errKubeconfigIgnored = errors.New("--kubeconfig is ignored with --config: set clientConnection.kubeconfig in the file")

func apiServerOf(flags *pflag.FlagSet) *apiServer {
	config, err := restConfig(flags)
	if err != nil {
		return &apiServer{err: err}
	}
	client, err := earlyClient(config)
	return &apiServer{client: client, err: err}
}

// earlyClient makes a client before the feature gates are set. client-go must not read them yet: emulation would log a
// warning for each that it then changes. With a dialer of its own, no later client shares its transport.
func earlyClient(config *rest.Config) (rest.Interface, error) {
	defer clientfeatures.ReplaceFeatureGates(clientfeatures.FeatureGates())
	clientfeatures.ReplaceFeatureGates(earlyFeatures{})
	config.Dial = (&net.Dialer{}).DialContext
	client, err := discovery.NewDiscoveryClientForConfig(config)
	if err != nil {
		return nil, err
	}
	return client.RESTClient(), nil
}

type earlyFeatures struct{}

// Enabled is true for the one gate without which an empty CA file would mean the roots of the system.
func (earlyFeatures) Enabled(name clientfeatures.Feature) bool {
	return name == "ClientsAllowCARotation"
}

func restConfig(flags *pflag.FlagSet) (config *rest.Config, err error) {
	master, kubeconfig := flags.Lookup("master").Value.String(), flags.Lookup("kubeconfig").Value.String()
	if file := flags.Lookup("config").Value.String(); file != "" {
		if kubeconfig, err = preflight.Kubeconfig(file); err != nil {
			return nil, err
		}
	}
	if master != "" || kubeconfig != "" {
		return clientcmd.BuildConfigFromFlags(master, kubeconfig)
	}
	if config, err = rest.InClusterConfig(); err != nil && flags.Changed("kubeconfig") && flags.Changed("config") {
		err = errKubeconfigIgnored
	}
	return config, err
}

// ask reads the server's minor, and reports whether it could.
func (s *apiServer) ask(ctx context.Context, timeout time.Duration) bool {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	var text []byte
	if text, s.err = s.client.Get().AbsPath("/version").Do(ctx).Raw(); s.err == nil {
		s.minor, s.err = servedMinor(text)
	}
	return s.err == nil
}

// servedMinor is the minor whose APIs a server has, by its /version. Managed clusters write minors such as "34+".
func servedMinor(text []byte) (*utilversion.Version, error) {
	var info apiversion.Info
	if err := json.Unmarshal(text, &info); err != nil {
		return nil, fmt.Errorf("/version: %w", err)
	}
	for _, name := range []string{info.EmulationMajor + "." + info.EmulationMinor, info.Major + "." + info.Minor, info.GitVersion} {
		if minor, err := utilversion.ParseMajorMinor(name); err == nil && minor.Major() > 0 {
			return minor, nil
		}
	}
	return nil, fmt.Errorf("/version names no release: %.200q", text)
}
