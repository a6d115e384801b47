# SPDX-License-Identifier: Apache-2.0
# A comparison of many orders of arrival, an eighth of them in each pod. docs/advice.md says how its parts become one answer.
# Before it: kubectl create configmap compare --from-file=cluster.json.gz --from-file=today.yaml --from-file=pack.yaml
apiVersion: batch/v1
kind: Job
metadata:
  name: compare
  namespace: default
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  backoffLimitPerIndex: 2
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: compare
          image: tightfit:0.4.0 # the command line and nothing else: FROM scratch, COPY tightfit /, ENTRYPOINT ["/tightfit"]
          workingDir: /input
          args: [compare, today.yaml, pack.yaml, -f, cluster.json.gz, --runs, "1000", --shard, $(JOB_COMPLETION_INDEX)/8]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources:
            requests:
              cpu: "2"
              memory: 512Mi
          volumeMounts:
            - name: input
              mountPath: /input
              readOnly: true
      volumes:
        - name: input # a ConfigMap holds 1 MiB; for more, a PersistentVolumeClaim
          configMap:
            name: compare
