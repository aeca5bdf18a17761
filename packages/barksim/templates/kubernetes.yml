# Runs a campaign of barksim in eight pods, and merges their results in a ninth. You need:
#
# - an image with your project and its dependencies in its working directory. Replace both `image` lines.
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
  # Each number has its own million seeds, and its own directory of results.
  CAMPAIGN: '1'
  TIME: 30m
  # The same as `completions` below.
  SHARDS: '8'
  # The same as the processors of a pod below. By default, barksim may start a thread for each core of the machine.
  WORKERS: '2'
  RESULTS: /results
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
  # A shard that is evicted runs again. One that keeps failing does not stop the others.
  backoffLimitPerIndex: 2
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: fuzz
          image: registry.example.com/my-project:my-commit
          envFrom:
            - configMapRef:
                name: barksim
          command:
            - sh
            - -c
            - |
              # Indexes start at 0, and shards at 1.
              shard=$((JOB_COMPLETION_INDEX + 1))
              npx --no barksim fuzz "$SCENARIO" --seeds "${CAMPAIGN}000000..${CAMPAIGN}999999" --time "$TIME" \
                --shard "$shard/$SHARDS" --workers "$WORKERS" --out "$RESULTS/$CAMPAIGN/$shard"
              status=$?
              # A violation (1) or an inconclusive shard (4) is a result for the merge. A retry would only repeat it.
              case $status in 1 | 4) exit 0 ;; *) exit $status ;; esac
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
# This Job has the verdict: it fails if a shard has found a violation, or is missing.
apiVersion: batch/v1
kind: Job
metadata:
  name: barksim-merge
spec:
  # A Job cannot wait for another one, so you resume this one when the shards have ended.
  suspend: true
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: merge
          image: registry.example.com/my-project:my-commit
          envFrom:
            - configMapRef:
                name: barksim
          command:
            - sh
            - -c
            - npx --no barksim merge "$RESULTS/$CAMPAIGN"/*
          volumeMounts:
            - name: results
              mountPath: /results
      volumes:
        - name: results
          persistentVolumeClaim:
            claimName: barksim-results
