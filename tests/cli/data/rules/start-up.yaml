apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
leaderElection:
  retryPeriod: 9s
extenders:
- urlPrefix: https://localhost:8443
  filterVerb: filter
  tlsConfig: {insecure: true, caFile: /etc/extender/ca.crt}
