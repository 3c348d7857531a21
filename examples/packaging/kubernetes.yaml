# A standalone pool. Create a secret "otedama" with address, nodes and wallet, and one for the continuous backup to S3:
#   kubectl create secret generic otedama-backup --from-env-file=backup.env
# backup.env has these lines. Keep a copy of it outside the cluster, because a restore needs the key (openssl rand -hex 32).
#   OTEDAMA_BACKUP_TO=s3://BUCKET/PREFIX
#   OTEDAMA_BACKUP_ENDPOINT=https://HOST      or, for Amazon S3, OTEDAMA_BACKUP_REGION=REGION
#   OTEDAMA_BACKUP_ACCESSKEY=...
#   OTEDAMA_BACKUP_SECRETKEY=...
#   OTEDAMA_BACKUP_KEY=...
# Then run kubectl apply -f kubernetes.yaml. After a lost volume, follow kubernetes-restore.yaml.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: otedama
  labels: {app: otedama}
spec:
  serviceName: otedama
  replicas: 1 # only one process may write to a data directory
  selector:
    matchLabels: {app: otedama}
  template:
    metadata:
      labels: {app: otedama}
    spec:
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch # otherwise each mount makes the keys group-readable, which the pool rejects
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: pool
          image: otedama-pool
          env:
            - {name: OTEDAMA_NODES_FILE, value: /run/secrets/otedama/nodes}
            - {name: OTEDAMA_ADDRESS_FILE, value: /run/secrets/otedama/address}
            - {name: OTEDAMA_WALLET_FILE, value: /run/secrets/otedama/wallet}
            - {name: OTEDAMA_PAYOUT, value: "pplns:fee=1%,underfull=scale"}
          envFrom:
            - secretRef: {name: otedama-backup}
          ports:
            - {name: stratum, containerPort: 3333}
            - {name: http, containerPort: 8080}
          startupProbe:
            httpGet: {path: /health/startup, port: http}
            periodSeconds: 5
            failureThreshold: 720 # a start without a snapshot reads the whole journal
          livenessProbe:
            httpGet: {path: /health/live, port: http}
          readinessProbe:
            httpGet: {path: /health/ready, port: http}
          resources:
            requests: {cpu: 500m, memory: 1Gi} # 256Mi for request and limit is enough for up to 1,000 miners
            limits: {memory: 1Gi}
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/otedama}
            - {name: tmp, mountPath: /tmp}
            - {name: secrets, mountPath: /run/secrets/otedama, readOnly: true}
      volumes:
        - name: tmp
          emptyDir: {}
        - name: secrets
          secret: {secretName: otedama}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 50Gi}
---
apiVersion: v1
kind: Service
metadata:
  name: otedama
spec:
  selector: {app: otedama}
  ports:
    - {name: stratum, port: 3333, targetPort: stratum}
    - {name: http, port: 8080, targetPort: http}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: otedama
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: otedama}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: otedama
spec:
  podSelector:
    matchLabels: {app: otedama}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: stratum}]
    - from:
        - podSelector:
            matchLabels: {app: prometheus}
      ports: [{port: http}]
