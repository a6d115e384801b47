# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
# Sourced by run.sh after recipes.sh. Copies upstream's integration tests, connects them to testdata/hook.go, and
# builds them all into one program, because each link takes 20 seconds.
# shellcheck disable=SC2154,SC2034 # `here`, `kubernetes` and `build` are shared with run.sh and recipes.sh.

suite=tightfit.dev/plugins/test/conformance/suite

# edit FILE PATTERN REPLACEMENT: fails if upstream has changed so that the pattern is not found.
edit() {
  grep -qE "$2" "suite/$1" || { echo "error: upstream's $1 no longer contains $2" >&2; exit 1; }
  sed -i -E "s#$2#$3#" "suite/$1"
}

copy_suite() {
  local package
  for package in framework util volumescheduling dra dra/{all,default} \
    $(cd "$kubernetes/test/integration" && find scheduler -name '*.go' -printf '%h\n' | sort -u); do
    copy_package "suite/$package" "test/integration/$package"
    rm -f "suite/$package/main_test.go"
  done
  copy_package suite/server cmd/kube-scheduler/app/testing
  mkdir suite/{hook,e2epod}
  cp "$here"/testdata/{hook,nodes_first}.go suite/hook/
  cp "$here/testdata/e2epod.go" suite/e2epod/
  cp "$here/testdata/main_test.go" suite/
  # The tests of the package dra itself start no scheduler. resourceclaim.go needs the whole end-to-end framework.
  rm suite/dra/{*_test,resourceclaim}.go
  edit dra/dra.go '.*testShareResourceClaimSequentially.*' ''
}

connect_suite() {
  find suite -name '*.go' ! -name hook.go -exec sed -i -E "
    s#\"k8s.io/kubernetes/test/integration/#\"$suite/#
    s#\"k8s.io/kubernetes/cmd/kube-scheduler/app/testing#\"$suite/server#
    s#\"k8s.io/kubernetes/test/e2e/framework/pod#\"$suite/e2epod#
    s#(WithFrameworkOutOfTreeRegistry)\(([^()]*)\)#\1(hook.With(\2))#" {} +
  edit util/util.go '^\s*opts\.\.\.,' 'hook.Options(opts)...,'
  edit util/util.go '(tc: testCtx, transport:) transport' \
    '\1 hook.NodesFirst(transport, func() { c := testCtx; hook.AwaitNodes(c.SchedulerCtx, c.ClientSet, c.InformerFactory, c.Scheduler) })'
  edit server/testserver.go 'app.Setup\(ctx, opts' '&, hook.Register'
  edit server/testserver.go '":0"' '"127.0.0.1:0"'
  edit framework/etcd.go 'startEtcd\(klog.Background\(\), false\)' 'hook.StartEtcd()'
  edit framework/etcd.go 'http://127.0.0.1:2379' ''
  # This test breaks a kubeconfig with an address that is not ours. A wrong path on its own server does as well.
  edit scheduler/serving/endpoints_test.go '"127.0.0.1", "127.0.0.2"' 'server.ClientConfig.Host, server.ClientConfig.Host+"/broken"'
  # This test would reset our counters too.
  edit scheduler/queueing/queue.go 'legacyregistry.Reset\(' 'hook.ResetEventMetric('
  # This test edits a decoded configuration, whose arguments the drop-in has already copied. Decode the same change.
  edit scheduler/batch/batch_test.go 'Decode\(nil' 'Decode([]byte(hook.WithoutDefaultSpreading)'

  # Most cases start an API server, which costs far more than their scheduling.
  edit framework/test_server.go 'if setup.ModifyServerRunOptions' 'hook.TrimOptions(opts); &'
  edit framework/test_server.go 'if setup.ModifyServerConfig' 'hook.TrimConfig(genericConfig); &'
  edit framework/test_server.go 'utils.NewPrivateKey' 'hook.PrivateKey'
  edit framework/test_server.go '!setup.DisableInvariantChecks' 'false'
  edit framework/test_server.go '10\*time.Second' 'time.Minute'
  edit framework/test_server.go '"/tmp"' 'certDir'
  grep -rlE '\bhook\.[A-Z]' suite/*/ | xargs sed -i -E "s#^package \w+#&; import \"$suite/hook\"#"
}

# Makes the test files importable, and writes tests.txt with each package and test, and a Go file that calls them.
# The tests keep their names, from which they derive those of folders and namespaces.
list_tests() {
  local file
  grep -rE --include='*_test.go' '^func Test\w+\(t \*testing.T\)' suite |
    sed -E 's#^suite/(.*)/[^/]*:func (\w+).*#\1 \2#' | sort >tests.txt
  find suite/*/ -name '*_test.go' | while read -r file; do mv "$file" "${file%_test.go}_cases.go"; done
  awk -v suite="$suite" 'BEGIN { print "package suite\nimport \"testing\"" }
    !($1 in alias) { alias[$1] = "p" NR; printf "import p%d \"%s/%s\"\n", NR, suite, $1 }
    { cases[$2] = cases[$2] sprintf("case \"%s\": %s.%s(t);", $1, alias[$1], $2) }
    END { for (test in cases) printf "func %s(t *testing.T) { switch *chosenPackage { %s } }\n", test, cases[test] }
  ' tests.txt >suite/all_test.go
}

build_suite() {
  copy_suite
  connect_suite
  list_tests
  # The large tables of cases compile much faster without optimization.
  build=(-ldflags "-s -w" "-gcflags=$suite/...=-dwarf=false -N -l")
  compile suite
}
