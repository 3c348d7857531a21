# The regional servers of one region; see docs/guides/regions.md. Create their key and secret, then apply this file:
#   otedama regions key --data eu
#   kubectl create secret generic otedama-eu --from-file=eu/region.key --from-file=client.properties \
#     --from-literal=nodes=NODE_URL --from-literal=kafka=HOST:PORT --from-literal=mainKey=PUBLIC_KEY_OF_THE_MAIN_POOL
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: otedama-eu
  labels: {app: otedama-eu}
spec:
  serviceName: otedama-eu
  replicas: 2 # list otedama-eu-0, otedama-eu-1 and so on in the main pool's regions.servers
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: otedama-eu}
  template:
    metadata:
      labels: {app: otedama-eu}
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
      initContainers:
        # The key file must be owner-only, but a mounted Secret belongs to root and is readable by fsGroup.
        - name: key
          image: otedama-pool
          command: [install, -m, "600", /run/secrets/otedama/region.key, /var/lib/otedama/region.key]
          resources:
            requests: {cpu: 100m, memory: 32Mi}
            limits: {memory: 32Mi}
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/otedama}
            - {name: secrets, mountPath: /run/secrets/otedama, readOnly: true}
      containers:
        - name: pool
          image: otedama-pool
          env:
            - {name: OTEDAMA_NODES_FILE, value: /run/secrets/otedama/nodes}
            - name: OTEDAMA_REGION_NAME # at most 24 characters
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - {name: OTEDAMA_REGION_KAFKA_FILE, value: /run/secrets/otedama/kafka}
            - {name: OTEDAMA_REGION_KAFKAPROPERTIES, value: /run/secrets/otedama/client.properties}
            - {name: OTEDAMA_REGION_MAINKEY_FILE, value: /run/secrets/otedama/mainKey}
          ports:
            - {name: stratum, containerPort: 3333}
            - {name: http, containerPort: 8080}
          startupProbe:
            httpGet: {path: /health/startup, port: http}
            periodSeconds: 5
            failureThreshold: 720 # the first start waits for the main pool
          livenessProbe:
            httpGet: {path: /health/live, port: http}
          readinessProbe:
            httpGet: {path: /health/ready, port: http}
          resources:
            requests: {cpu: 500m, memory: 1Gi}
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
          secret: {secretName: otedama-eu}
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
  name: otedama-eu
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local # keeps the miners' addresses, which rate limits and bans need
  selector: {app: otedama-eu}
  ports:
    - {name: stratum, port: 3333, targetPort: stratum}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: otedama-eu
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: otedama-eu}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: otedama-eu
spec:
  podSelector:
    matchLabels: {app: otedama-eu}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: stratum}]
    - from:
        - podSelector:
            matchLabels: {app: prometheus}
      ports: [{port: http}]
