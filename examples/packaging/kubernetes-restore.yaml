# Restores the continuous backup after the pool's volume is lost. It needs the secret "otedama-backup" of kubernetes.yaml.
#   kubectl delete statefulset otedama && kubectl delete pvc data-otedama-0   # in a cluster, every node's claim
#   kubectl apply -f kubernetes-restore.yaml && kubectl wait --for=condition=complete --timeout=1h job/otedama-restore
#   kubectl logs job/otedama-restore && kubectl delete job otedama-restore
#   kubectl apply -f kubernetes.yaml
# For a cluster, delete the secret "otedama-group" in place of the last command, and begin again with kubernetes-group.yaml.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: data-otedama-0
  labels: {app: otedama}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 50Gi}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: otedama-restore
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch # otherwise each mount makes the keys group-readable, which the pool rejects
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: restore
          image: otedama-pool
          args: [restore, --data, /var/lib/otedama]
          envFrom:
            - secretRef: {name: otedama-backup}
          resources:
            requests: {cpu: 500m, memory: 1Gi} # as for the pool, because it replays the ledger
            limits: {memory: 1Gi}
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/otedama}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: data-otedama-0}
        - name: tmp
          emptyDir: {}
