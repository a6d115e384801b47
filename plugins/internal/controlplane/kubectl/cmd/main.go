// SPDX-License-Identifier: Apache-2.0

// Command cmd is the part of kubectl that the end-to-end tests run. The whole would take minutes more to compile.
package main

import (
	"os"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/kubectl/pkg/cmd/apply"
	deletion "k8s.io/kubectl/pkg/cmd/delete"
	"k8s.io/kubectl/pkg/cmd/drain"
	"k8s.io/kubectl/pkg/cmd/get"
	"k8s.io/kubectl/pkg/cmd/patch"
	"k8s.io/kubectl/pkg/cmd/rollout"
	"k8s.io/kubectl/pkg/cmd/util"
	"k8s.io/kubectl/pkg/cmd/version"
)

func main() {
	root := &cobra.Command{Use: "kubectl", SilenceUsage: true, SilenceErrors: true}
	flags := genericclioptions.NewConfigFlags(true)
	flags.AddFlags(root.PersistentFlags())
	factory := util.NewFactory(util.NewMatchVersionFlags(flags))
	streams := genericiooptions.IOStreams{In: os.Stdin, Out: os.Stdout, ErrOut: os.Stderr}
	root.AddCommand(get.NewCmdGet(root.Use, factory, streams), patch.NewCmdPatch(factory, streams), version.NewCmdVersion(factory, streams),
		apply.NewCmdApply(root.Use, factory, streams), deletion.NewCmdDelete(factory, streams), rollout.NewCmdRollout(root.Use, factory, streams),
		drain.NewCmdCordon(factory, streams), drain.NewCmdUncordon(factory, streams), drain.NewCmdDrain(factory, streams))
	util.CheckErr(root.Execute())
}
