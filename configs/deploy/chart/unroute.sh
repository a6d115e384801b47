#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
set -euo pipefail

usage() {
  cat <<'TEXT'
usage: bash unroute.sh [FLAGS]

A pod's scheduler cannot be changed, so routed pods without a node stay Pending
when that scheduler goes. Run this after you have stopped the routing.

It deletes the waiting pods of ReplicaSets, ReplicationControllers, StatefulSets
and DaemonSets, whose controllers create new ones. It only names all other
waiting pods, and the workloads that ask for the scheduler themselves.

  --scheduler NAME               the scheduler's name (default: tightfit)
  --uninstall NAMESPACE/RELEASE  run helm uninstall if nothing needs it any more
  --context NAME, --kubeconfig FILE   as for kubectl

Exit status: 0 nothing needs the scheduler, 1 something does or a command has
failed, 2 wrong arguments.
TEXT
}

stop() {
  echo "error: $1" | fold -s -w 80 >&2
  exit "${2:-1}"
}

scheduler="" release=""
kubectl=(kubectl) helm=(helm)
while (($# > 0)); do
  case "$1" in
    -h | --help)
      usage
      exit 0
      ;;
    --scheduler) scheduler="${2:-}" ;;
    --uninstall) release="${2:-}" ;;
    --context) kubectl+=("$1=${2:-}") helm+=("--kube-context=${2:-}") ;;
    --kubeconfig) kubectl+=("$1=${2:-}") helm+=("$1=${2:-}") ;;
    *) stop "unknown argument $1; see --help" 2 ;;
  esac
  [[ -n "${2:-}" ]] || stop "$1 needs a value" 2
  shift 2
done
[[ "$release" =~ ^([a-z0-9-]+/[a-z0-9.-]+)?$ ]] || stop "--uninstall takes NAMESPACE/RELEASE" 2

# A release may serve several names, and its pods are lost with it under each of them.
served=""
if [[ -n "$release" ]]; then
  routing="$("${kubectl[@]}" get --namespace="${release%/*}" "configmap/${release#*/}-config" -o 'jsonpath={.data.routing\.pods}')"
  [[ -z "$routing" ]] || stop "the Helm release still routes pods; first upgrade it with --reuse-values --set routing.pods=none"
  binding="${release#*/}.${release%/*}"
  served="$("${kubectl[@]}" get "clusterrolebinding/${binding%.kube-system}" -o 'jsonpath={.metadata.annotations.tightfit\.dev/scheduler-names}')"
fi
schedulers="$(tr ',' '\n' <<<"${scheduler:-${served:-tightfit}},$served" | sort -u)"
if grep -qx default-scheduler <<<"$schedulers"; then
  stop "the pods of default-scheduler are not routed; start the cluster's own scheduler before you remove a replacement" 2
fi

# Prints a line for each waiting pod: its namespace, its name, and its controller's API version and kind.
# A LeaderWorkerSet restarts a whole group with one of its pods, so that kind counts in place of the StatefulSet.
waiting_pods() {
  local template='{{range .items}}{{with .metadata}}{{if not .deletionTimestamp}}{{.namespace}} {{.name}}'
  template+='{{with .labels}}{{if index . "leaderworkerset.sigs.k8s.io/name"}} - LeaderWorkerSet{{end}}{{end}}'
  template+='{{range .ownerReferences}}{{if .controller}} {{.apiVersion}} {{.kind}}{{end}}{{end}}{{"\n"}}{{end}}{{end}}{{end}}'
  "${kubectl[@]}" get pods -A --field-selector="$waiting" -o "go-template=$template"
}

workloads_that_name_it() {
  local path fields=""
  for path in spec spec.jobTemplate.spec; do
    fields+="{range .items[?(@.$path.template.spec.schedulerName==\"$scheduler\")]}"
    fields+='{.metadata.namespace} {.kind}/{.metadata.name} {.status.conditions[*].type}{"\n"}{end}'
  done
  "${kubectl[@]}" get deployments,statefulsets,daemonsets,jobs,cronjobs -A -o "jsonpath=$fields" |
    awk '!/ (Complete|Failed)( |$)/ { print $1, $2 " has the scheduler in its template. Remove its schedulerName." }'
}

# The API server takes a moment to forget the routing.
sleep 5
is_needed=""
for scheduler in $schedulers; do
  waiting="spec.schedulerName=$scheduler,spec.nodeName=,status.phase=Pending"
  pods="$(waiting_pods)"
  while read -r namespace name version kind _; do
    if [[ "$version/$kind" =~ ^(apps/v1/(Replica|Stateful|Daemon)Set|v1/ReplicationController)$ ]]; then
      # The selector spares a pod that has got a node since it was listed.
      "${kubectl[@]}" delete pods --namespace="$namespace" --field-selector="$waiting,metadata.name=$name" --wait=false </dev/null
    fi
  done <<<"$pods"
  # If something still routes pods, the successors wait too.
  sleep 5
  pods="$(waiting_pods)"
  workloads="$(workloads_that_name_it)"
  while read -r namespace name _ kind _; do
    case "$name/$kind" in
      /) ;;
      */) echo "$namespace pod/$name waits, and has no controller that would replace it." ;;
      */Job) echo "$namespace pod/$name waits, and its Job would count a deletion as a failure." ;;
      *) echo "$namespace pod/$name of a $kind waits for the scheduler $scheduler." ;;
    esac
  done <<<"$pods"
  if [[ -n "$workloads" ]]; then echo "$workloads"; fi
  is_needed+="$pods$workloads"
done
[[ -z "$is_needed" ]] || stop "these still need the scheduler, so keep it. Wait until each pod has a node, or submit it or its Job anew. Then run this again."
if [[ -n "$release" ]]; then "${helm[@]}" uninstall "${release#*/}" --namespace="${release%/*}" --wait; fi
