# A three-node cluster; apply kubernetes-group.yaml first. The secret "otedama" holds address, nodes and wallet.
# Miners connect through HAProxy, which polls /health/ready on each node; only the leader is ready.
# The secret "otedama-backup" names the cluster's one backup target, as described in kubernetes.yaml. A node that loses its volume
# copies the journal from the others. If all volumes are lost, follow kubernetes-restore.yaml.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: otedama
  labels: {app: otedama}
spec:
  serviceName: otedama-members
  replicas: 3
  podManagementPolicy: Parallel # after a power cut they need each other to start; upgrades go one after the other all the same
  minReadySeconds: 30 # to catch up before the next one is replaced
  selector:
    matchLabels: {app: otedama}
  template:
    metadata:
      labels: {app: otedama}
    spec:
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: otedama}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch # else each mount opens the keys to the group, and the pool refuses them
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        - name: join
          image: otedama-pool
          args: [replica, join, --data, /var/lib/otedama, "${GROUP_KEY}"]
          env:
            - name: GROUP_KEY
              valueFrom:
                secretKeyRef: {name: otedama-group, key: key}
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
      containers:
        - name: pool
          image: otedama-pool
          env:
            - name: POD
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: NAMESPACE
              valueFrom:
                fieldRef: {fieldPath: metadata.namespace}
            - {name: OTEDAMA_REPLICA_NAME, value: $(POD)}
            - name: OTEDAMA_REPLICA_MEMBERS
              value: >-
                otedama-0@otedama-0.otedama-members.$(NAMESPACE).svc.cluster.local:3350,
                otedama-1@otedama-1.otedama-members.$(NAMESPACE).svc.cluster.local:3350,
                otedama-2@otedama-2.otedama-members.$(NAMESPACE).svc.cluster.local:3350
            - {name: OTEDAMA_NODES_FILE, value: /run/secrets/otedama/nodes}
            - {name: OTEDAMA_WALLET_FILE, value: /run/secrets/otedama/wallet}
            - {name: OTEDAMA_ADDRESS_FILE, value: /run/secrets/otedama/address}
            - {name: OTEDAMA_PAYOUT, value: "pplns:fee=1%,underfull=scale"}
            - {name: OTEDAMA_PROXIES, value: "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16"} # the cluster's pods, for HAProxy
            - {name: OTEDAMA_HTTPPROXIES, value: "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16"}
          envFrom:
            - secretRef: {name: otedama-backup}
          ports:
            - {name: stratum, containerPort: 3333}
            - {name: http, containerPort: 8080}
            - {name: members, containerPort: 3350}
          startupProbe:
            httpGet: {path: /health/startup, port: http}
            periodSeconds: 5
            failureThreshold: 720 # a new member copies the whole journal
          livenessProbe:
            httpGet: {path: /health/live, port: http}
          readinessProbe:
            httpGet: {path: /health/live, port: http} # those that follow count, too: HAProxy finds the one that leads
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
  name: otedama-members
spec:
  clusterIP: None
  publishNotReadyAddresses: true # they find each other before they are ready
  selector: {app: otedama}
  ports:
    - {name: members, port: 3350, targetPort: members}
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
apiVersion: v1
kind: ConfigMap
metadata:
  name: otedama-door
data:
  haproxy.cfg: |
    defaults
      timeout connect 5s
      timeout client 15m
      timeout server 15m
      default-server check port 8080 inter 1s fall 2 rise 1 on-marked-down shutdown-sessions resolvers cluster init-addr none
    resolvers cluster
      parse-resolv-conf
      hold valid 5s
    listen stratum
      mode tcp
      # A Stratum V2 proxy sends nothing until its first miner connects; TCP keep-alive finds dead connections.
      timeout client 24d
      timeout server 24d
      option tcpka
      clitcpka-idle 60s
      srvtcpka-idle 60s
      bind :3333
      option httpchk GET /health/ready
      server otedama-0 otedama-0.otedama-members.${NAMESPACE}.svc.cluster.local:3333 send-proxy-v2
      server otedama-1 otedama-1.otedama-members.${NAMESPACE}.svc.cluster.local:3333 send-proxy-v2
      server otedama-2 otedama-2.otedama-members.${NAMESPACE}.svc.cluster.local:3333 send-proxy-v2
    listen http
      mode http
      bind :8080
      option forwardfor
      option httpchk GET /health/ready
      server otedama-0 otedama-0.otedama-members.${NAMESPACE}.svc.cluster.local:8080
      server otedama-1 otedama-1.otedama-members.${NAMESPACE}.svc.cluster.local:8080
      server otedama-2 otedama-2.otedama-members.${NAMESPACE}.svc.cluster.local:8080
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: otedama-door
  labels: {app: otedama-door}
spec:
  replicas: 2
  selector:
    matchLabels: {app: otedama-door}
  template:
    metadata:
      labels: {app: otedama-door}
    spec:
      automountServiceAccountToken: false
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 1
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: otedama-door}
      securityContext:
        runAsNonRoot: true
        runAsUser: 99
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: haproxy
          image: haproxy:lts
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef: {fieldPath: metadata.namespace}
          ports:
            - {name: stratum, containerPort: 3333}
            - {name: http, containerPort: 8080}
          readinessProbe:
            tcpSocket: {port: stratum}
          resources:
            requests: {cpu: 100m, memory: 128Mi}
            limits: {memory: 256Mi}
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: config, mountPath: /usr/local/etc/haproxy, readOnly: true}
      volumes:
        - name: config
          configMap: {name: otedama-door}
---
apiVersion: v1
kind: Service
metadata:
  name: otedama
spec:
  selector: {app: otedama-door}
  ports:
    - {name: stratum, port: 3333, targetPort: stratum}
    - {name: http, port: 8080, targetPort: http}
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
    - from:
        - podSelector:
            matchLabels: {app: otedama}
      ports: [{port: members}]
    - from:
        - podSelector:
            matchLabels: {app: otedama-door}
      ports: [{port: stratum}, {port: http}]
    - from:
        - podSelector:
            matchLabels: {app: prometheus}
      ports: [{port: http}]
