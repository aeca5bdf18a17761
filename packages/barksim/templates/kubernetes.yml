# Runs a barksim campaign in eight pods and merges their results in a ninth. You need:
#
# - an image with your project and its dependencies in its working directory, readable by user 1000. Replace both
#   `image` lines.
# - storage that many nodes can mount, and Kubernetes 1.29 or later.
#
#   kubectl apply -f kubernetes.yml
#   kubectl wait job/barksim-fuzz --for=jsonpath='{.status.conditions[0].status}'=True --timeout=2h
#   kubectl patch job/barksim-merge -p '{"spec":{"suspend":false}}'
#   kubectl logs --follow job/barksim-merge
#
# For the next campaign, increase CAMPAIGN, and run `kubectl delete job barksim-fuzz barksim-merge` first.
apiVersion: v1
kind: ConfigMap
metadata:
  name: barksim
data:
  SCENARIO: counter
  # Each campaign number gets its own million seeds and its own results directory.
  CAMPAIGN: '1'
  TIME: 30m
  # Must match `completions` below.
  SHARDS: '8'
  # Should match the pod's CPU count below. By default, barksim may start one thread for every core on the machine.
  WORKERS: '2'
  RESULTS: /results
  # The pods' user may not be able to write to its home directory.
  BARKSIM_CACHE: /tmp/barksim
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: barksim-results
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests:
      storage: 5Gi
---
apiVersion: batch/v1
kind: Job
metadata:
  name: barksim-fuzz
spec:
  completionMode: Indexed
  completions: 8
  parallelism: 8
  # A retried shard resumes from its saved progress. A shard that keeps failing doesn't stop the others.
  backoffLimitPerIndex: 2
  # Let a terminating shard save its progress before its replacement starts.
  podReplacementPolicy: Failed
  podFailurePolicy:
    rules:
      # Evictions, preemptions and SIGTERM (130 or 143) don't use up retries.
      - action: Ignore
        onPodConditions: [{ type: DisruptionTarget, status: 'True' }]
      - action: Ignore
        onExitCodes: { operator: In, values: [130, 143] }
      # A retry can't change a violation (1) or an inconclusive result (4). The merge reports both.
      - action: FailIndex
        onExitCodes: { operator: In, values: [1, 4] }
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      # A shard may start over if its environment variables change, as they would with every new Service.
      enableServiceLinks: false
      # Otherwise barksim would be process 1, which ignores signals until it has installed a handler.
      shareProcessNamespace: true
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: fuzz
          image: registry.example.com/my-project:my-commit
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          envFrom:
            - configMapRef:
                name: barksim
          command:
            - sh
            - -c
            - |
              # Indexes start at 0, and shards at 1.
              shard=$((JOB_COMPLETION_INDEX + 1))
              # With `exec` and without npx, SIGTERM goes straight to barksim.
              exec node_modules/.bin/barksim fuzz "$SCENARIO" --seeds "${CAMPAIGN}000000..${CAMPAIGN}999999" \
                --time "$TIME" --shard "$shard/$SHARDS" --workers "$WORKERS" --out "$RESULTS/$CAMPAIGN/$shard"
          resources:
            requests:
              cpu: '2'
              memory: 2Gi
          volumeMounts:
            - name: results
              mountPath: /results
      volumes:
        - name: results
          persistentVolumeClaim:
            claimName: barksim-results
---
# This Job gives the final verdict. It fails if any shard found a violation or is missing.
apiVersion: batch/v1
kind: Job
metadata:
  name: barksim-merge
spec:
  # A Job can't wait for another Job, so resume this one yourself once the shards have finished.
  suspend: true
  backoffLimit: 0
  podReplacementPolicy: Failed
  podFailurePolicy:
    rules:
      - action: Ignore
        onPodConditions: [{ type: DisruptionTarget, status: 'True' }]
      - action: Ignore
        onExitCodes: { operator: In, values: [130, 143] }
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      # Otherwise barksim would be process 1, which ignores signals until it has installed a handler.
      shareProcessNamespace: true
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: merge
          image: registry.example.com/my-project:my-commit
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          envFrom:
            - configMapRef:
                name: barksim
          command:
            - sh
            - -c
            - exec node_modules/.bin/barksim merge "$RESULTS/$CAMPAIGN"/*
          volumeMounts:
            - name: results
              mountPath: /results
      volumes:
        - name: results
          persistentVolumeClaim:
            claimName: barksim-results
