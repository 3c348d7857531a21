# Bootstraps the cluster and creates its join key. Run it once, before kubernetes-members.yaml:
#   kubectl apply -f kubernetes-group.yaml && kubectl wait --for=condition=complete job/otedama-group
#   kubectl create secret generic otedama-group --from-literal=key="$(kubectl logs job/otedama-group | sed -n 's/.* join .* //p')"
#   kubectl delete job otedama-group   # its log has the key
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
  name: otedama-group
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch # otherwise each mount makes the key group-readable, which the pool rejects
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: found
          image: otedama-pool
          args: [replica, found, --data, /var/lib/otedama]
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 256Mi}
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
