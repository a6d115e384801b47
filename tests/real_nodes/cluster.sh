#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# usage: cluster.sh up STATE [NODES] | run STATE COMMAND... | on STATE N COMMAND... | down STATE
# Starts a control plane, a registry, and nodes with kubelet, containerd and runc. kube-scheduler is kubeadm's static pod on
# node1. `run` starts a command in the cluster's network, and `on` starts one on a node.
#
# All of it runs under an unprivileged user id, in user, network, mount, PID and cgroup namespaces without a route out. It
# changes no sysctl or firewall rule of the machine. That user must be able to read this script, the programs and STATE's parent.
# There is no DNS and no kube-proxy, and the kubelets' eviction manager does not work, because it finds no disk statistics.
set -euo pipefail
self="$(realpath "$0")" verb="$1" S="$(realpath -m "$2")"
shift 2
HUB=10.200.0.1 REGISTRY=10.200.0.1:5000 OWNER=200000
CONTROLLERS="cpu cpuacct cpuset memory devices freezer blkio pids systemd"
export KUBECONFIG="$S/admin.conf"

await() { for _ in {1..240}; do "$@" &>/dev/null && return; sleep 1; done; echo "error: timed out: $*" >&2; return 1; }
child() { pgrep -o -P "$1"; }
# Moves this shell into new cgroups BELOW its present ones, so that the machine's limits still apply.
descend() {
  for c in $CONTROLLERS; do
    d="/sys/fs/cgroup/$c$(sed -n "s/^.*[:=]$c://p" /proc/$$/cgroup)/$1"
    mkdir "$d" && echo "$d"
    if [[ $c == cpuset ]]; then for f in cpus mems; do cat "$d/../cpuset.$f" >"$d/cpuset.$f"; done; fi
    echo $$ >"$d/cgroup.procs"
  done
}
# Gives this mount namespace its own system folders, kept in $1. Only its own network's sysctls stay writable.
furnish() {
  mkdir -p "$1"/{etc/cni/net.d,etc/kubernetes/manifests,var/log,var/lib} && ln -sfn /run "$1/var/run"
  mount --bind "$1/etc" /etc; mount --bind "$1/var" /var; mount -t tmpfs run /run
  echo root:x:0:0::/: >/etc/passwd; echo 127.0.0.1 localhost >/etc/hosts; : >/etc/resolv.conf
  mount --bind /proc/sys/net /proc/sys/net; mount --rbind /proc/sys /proc/sys; mount -o remount,bind,ro /proc/sys
  mount -t sysfs -o ro sys /sys; mount -t tmpfs cgroup /sys/fs/cgroup
  for c in $CONTROLLERS; do mkdir "/sys/fs/cgroup/$c"; mount -t cgroup -o "${c/systemd/none,name=systemd}" cgroup "/sys/fs/cgroup/$c"; done
  mount --make-rshared /; ip link set lo up; echo 1 >/proc/sys/net/ipv4/ip_forward
}
blob() {
  local sum url; sum="sha256:$(sha256sum <"$2" | cut -c -64)"
  url="$(curl -fsS -X POST -w '%header{location}' "$REGISTRY/v2/$1/blobs/uploads/")"
  curl -fsS -T "$2" "$url&digest=$sum"
  echo "{\"mediaType\":\"application/vnd.oci.image.$3\",\"digest\":\"$sum\",\"size\":$(stat -c %s "$2")}"
}

case "$verb" in
  up)
    mkdir "$S" && chown $OWNER:$OWNER "$S"
    descend "real-nodes-$$" >"$S/cgroups"; xargs chown -R $OWNER <"$S/cgroups"
    unshare --user sleep 5 & holder=$!
    sleep 1; for map in uid_map gid_map; do echo "0 $OWNER 65536" >/proc/$holder/$map; done
    env -i PATH="$PATH" HOME="$S" CNI_PATH="${CNI_PATH:-/usr/lib/cni}" setsid nsenter -U -t $holder \
      unshare -nmpCuif --mount-proc bash "$self" _hub "$S" "${1:-1}" &>"$S/hub.log" </dev/null &
    sleep 1; child $! >"$S/pid" || true
    await test -e "$S/ready" -o ! -e /proc/$!; cat "$S/hub.log"; test -e "$S/ready" ;;
  run) exec nsenter -n -t "$(<"$S/pid")" env no_proxy='*' NO_PROXY='*' "$@" ;;
  on) exec nsenter -a -t "$(<"$S/pid")" nsenter -n -m -p -u -t "$(<"$S/node$1/pid")" env HOME="$S" "${@:2}" ;;
  down) # The end of a PID namespace's first process ends all the others.
    if [[ -s "$S/pid" ]] && grep -qsF "$S" "/proc/$(<"$S/pid")/cmdline"; then kill -KILL "$(<"$S/pid")"; fi
    while read -r d; do await find "$d" -depth -type d -delete; done <"$S/cgroups"
    rm -rf --one-file-system "$S" ;;
  image) # image STATE NAME:TAG PROGRAM [ENTRYPOINT_JSON]: pushes one program with its libraries; call it through `run`.
    t="$(mktemp -d -p "$S")"; install -D "$2" "$t/r/bin/${2##*/}"
    for lib in /lib64/ld-linux-x86-64.so.2 $(ldd "$2" 2>/dev/null | grep -o '/[^ ]*'); do install -D "$lib" "$t/r$lib"; done
    tar -C "$t/r" -cf "$t/layer" .
    echo "{\"os\":\"linux\",\"architecture\":\"amd64\",\"config\":{\"Env\":[\"PATH=/bin\"],\"Entrypoint\":${3:-[\"${2##*/}\"]}},
      \"rootfs\":{\"type\":\"layers\",\"diff_ids\":[\"sha256:$(sha256sum <"$t/layer" | cut -c -64)\"]}}" >"$t/config"
    curl -fsS -X PUT -H 'Content-Type: application/vnd.oci.image.manifest.v1+json' "$REGISTRY/v2/${1%:*}/manifests/${1#*:}" \
      -d "{\"schemaVersion\":2,\"config\":$(blob "${1%:*}" "$t/config" config.v1+json),\"layers\":[$(blob "${1%:*}" "$t/layer" layer.v1.tar)]}"
    rm -r "$t" ;;
  _hub)
    cd "$S"; furnish "$S/hub"; version="$(kubeadm version -o short)" P="$S/pki"
    # The API server has the address of the Service kubernetes itself, so no kube-proxy and no firewall rule is needed.
    ip link add br0 type bridge; ip addr add $HUB/24 dev br0; ip addr add 10.96.0.1/32 dev br0; ip link set br0 up
    cat >kubeadm.yaml <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: $HUB, bindPort: 443}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $version
imageRepository: $REGISTRY
certificatesDir: $P
END
    for phase in certs kubeconfig; do kubeadm init phase $phase all --config kubeadm.yaml >/dev/null; done
    cp /etc/kubernetes/super-admin.conf admin.conf
    echo "{version: 0.1, storage: {filesystem: {rootdirectory: $S/images}}, http: {addr: '$REGISTRY'}}" >registry.yaml
    docker-registry serve registry.yaml &>registry.log &
    etcd --data-dir etcd --unsafe-no-fsync &>etcd.log &
    kube-apiserver --etcd-servers=http://127.0.0.1:2379 --advertise-address=$HUB --secure-port=443 \
      --service-cluster-ip-range=10.96.0.0/12 --authorization-mode=Node,RBAC --enable-admission-plugins=NodeRestriction \
      --client-ca-file="$P/ca.crt" --tls-cert-file="$P/apiserver.crt" --tls-private-key-file="$P/apiserver.key" \
      --kubelet-client-certificate="$P/apiserver-kubelet-client.crt" --kubelet-client-key="$P/apiserver-kubelet-client.key" \
      --kubelet-preferred-address-types=InternalIP --requestheader-client-ca-file="$P/front-proxy-ca.crt" \
      --service-account-key-file="$P/sa.pub" --service-account-signing-key-file="$P/sa.key" --service-account-issuer=https://$HUB \
      --feature-gates=MutatingAdmissionPolicy=true --runtime-config=admissionregistration.k8s.io/v1beta1=true &>apiserver.log &
    await kubectl get --raw /readyz; echo "${SECONDS}s API server"
    kube-controller-manager --kubeconfig=/etc/kubernetes/controller-manager.conf --use-service-account-credentials \
      --root-ca-file="$P/ca.crt" --leader-elect=false --flex-volume-plugin-dir=/var/flex &>controllers.log &
    "$self" image "$S" pause:1 "$(command -v busybox)" '["busybox","sh","-c","trap exit TERM; busybox sleep 999d & wait"]'
    "$self" image "$S" "kube-scheduler:$version" "$(command -v kube-scheduler)"; echo "${SECONDS}s images"
    for n in $(seq "$1"); do
      mkdir "node$n"; "$self" _start "$S" "$n" &>"node$n/log" &
      await test -e "node$n/etc/hosts"; child $! >"node$n/pid"
      ip link add "node$n" master br0 up type veth peer eth0 netns $!; ip route add "10.244.$n.0/24" via "10.200.0.1$n"
    done
    for n in $(seq "$1"); do await kubectl wait --for=condition=Ready "node/node$n"; done; echo "${SECONDS}s nodes"
    await kubectl wait -n kube-system --for=condition=Ready pod/kube-scheduler-node1; echo "${SECONDS}s static kube-scheduler"
    touch ready; wait ;;
  _start) descend "node$1" >/dev/null; exec unshare -nmpCuif --mount-proc bash "$self" _node "$S" "$1" ;;
  _node)
    umount -R /sys/fs/cgroup; furnish "$S/node$1"; hostname "node$1"; cd "$S/node$1"
    await ip link set eth0 up; ip addr add "10.200.0.1$1/24" dev eth0; ip route add 10.0.0.0/8 via $HUB
    for user in kubelet scheduler; do kubeadm init phase kubeconfig $user --config "$S/kubeadm.yaml"; done
    if [[ $1 == 1 ]]; then kubeadm init phase control-plane scheduler --config "$S/kubeadm.yaml"; fi
    echo '{"cniVersion":"1.0.0","name":"pods","type":"ptp","ipam":{"type":"host-local","subnet":"10.244.'"$1"'.0/24",
      "routes":[{"dst":"10.0.0.0/8"}]}}' >/etc/cni/net.d/pods.conf
    cat >containerd.toml <<END
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.aufs"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "$REGISTRY/pause:1"
disable_apparmor = true
restrict_oom_score_adj = true
cni.bin_dir = "$CNI_PATH"
[plugins."io.containerd.grpc.v1.cri".registry.mirrors."$REGISTRY"]
endpoint = ["http://$REGISTRY"]
END
    cat >kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
featureGates: {KubeletInUserNamespace: true}
staticPodPath: /etc/kubernetes/manifests
authentication: {x509: {clientCAFile: $S/pki/ca.crt}}
authorization: {mode: AlwaysAllow}
makeIPTablesUtilChains: false
volumePluginDir: /var/flex
localStorageCapacityIsolation: false
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 100Mi}
END
    containerd -c containerd.toml &>containerd.log &
    await test -S /run/containerd/containerd.sock
    kubelet --config kubelet.yaml --kubeconfig /etc/kubernetes/kubelet.conf --node-ip "10.200.0.1$1" &>kubelet.log &
    wait ;;
  *) echo "error: unknown command $verb" >&2; exit 2 ;;
esac
