apiVersion: v2
name: tightfit-scheduler
description: kube-scheduler with a policy that packs, beside the cluster's own scheduler or instead of it
version: 0.4.0
appVersion: 0.4.0
kubeVersion: ">=1.34.0-0"
