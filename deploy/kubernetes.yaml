# Three nodes in one Kubernetes cluster. tests/e2e/containers.py checks this file against the programs; no Kubernetes
# has run it. Push the Dockerfile's image to your registry and set `image`. Then, with your own region:
#
#   cafctl cluster init desk --install-dir '/etc/caf-node/{node}' \
#     caf-node-0,tokyo,caf-node-0.caf-node.trading.svc \
#     caf-node-1,tokyo,caf-node-1.caf-node.trading.svc \
#     caf-node-2,tokyo,caf-node-2.caf-node.trading.svc
#   kubectl create namespace trading
#   for pod in desk/hosts/*; do kubectl -n trading create secret generic "${pod##*/}" --from-file "$pod"; done
#   kubectl -n trading create secret generic exchange --from-file deribit.id --from-file deribit.secret
#   kubectl apply --server-side -f deploy/kubernetes.yaml # a plain apply merges ports of one number
#
# In desk/cluster.yaml, move the two secrets' paths into /etc/caf-node/exchange, and push it:
#
#   kubectl -n trading exec -i caf-node-0 -- cafctl config apply - --cluster < desk/cluster.yaml
apiVersion: v1
kind: Service
metadata:
  name: caf-node
  namespace: trading
spec:
  clusterIP: None
  publishNotReadyAddresses: true # a node is not ready before it has found the others
  selector: {app: caf-node}
  ports:
    - {name: control, port: 7601}
    - {name: gateway, port: 7610}
    - {name: cluster, port: 7700}
    - {name: heartbeats, port: 7700, protocol: UDP}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: caf-node
  namespace: trading
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: caf-node}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: caf-node
  namespace: trading
spec:
  serviceName: caf-node
  replicas: 3
  podManagementPolicy: Parallel # the log begins only when every seed has answered
  selector:
    matchLabels: {app: caf-node}
  template:
    metadata:
      labels: {app: caf-node}
    spec:
      enableServiceLinks: false # their variables could begin with CAF_NODE_
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30 # longer than drain_timeout
      securityContext:
        runAsNonRoot: true
        runAsUser: 7700
        runAsGroup: 7700
        fsGroup: 7700
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: caf-node}
      containers:
        - name: caf-node
          image: caf-node:0.4.0
          command: [caf-node] # no flags: `cafctl doctor` reads the same variables
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: CAF_NODE_CONFIG, value: "/etc/caf-node/$(POD_NAME)/node.yaml"}
            - {name: CAF_NODE_STATE, value: /var/lib/caf-node}
            - {name: CAF_NODE_IO_THREADS, value: "2"} # else one for each core of the machine
            - {name: CAF_NODE_CLUSTER_ADDRESS, value: "$(POD_IP)"}
            - {name: CAF_NODE_CONTROL_HEALTH_ADDRESS, value: "$(POD_IP)"}
            - {name: CAF_NODE_CONTROL_HEALTH_PORT, value: "7602"}
            - {name: CAF_NODE_CONTROL_SOCKET, value: /run/caf-node/node.sock}
            - {name: CAF_ADDR, value: /run/caf-node/node.sock}
          ports:
            - {name: control, containerPort: 7601}
            - {name: health, containerPort: 7602}
            - {name: gateway, containerPort: 7610}
            - {name: cluster, containerPort: 7700}
            - {name: heartbeats, containerPort: 7700, protocol: UDP}
          startupProbe:
            httpGet: {path: /livez, port: health}
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet: {path: /livez, port: health}
            timeoutSeconds: 5
          readinessProbe: # only the stage: an exchange's outage must not stop a rolling update
            httpGet: {path: "/readyz?only=stage", port: health}
            periodSeconds: 2
          resources: # no CPU limit: its pauses can outlast a lease
            requests: {cpu: "2", memory: 1Gi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          # Pods of a set share their volumes' names, so each sees all identities. Nodes trust each other anyway.
          volumeMounts:
            - {name: caf-node-0, mountPath: /etc/caf-node/caf-node-0, readOnly: true}
            - {name: caf-node-1, mountPath: /etc/caf-node/caf-node-1, readOnly: true}
            - {name: caf-node-2, mountPath: /etc/caf-node/caf-node-2, readOnly: true}
            - {name: exchange, mountPath: /etc/caf-node/exchange, readOnly: true}
            - {name: state, mountPath: /var/lib/caf-node}
            - {name: run, mountPath: /run/caf-node}
      volumes:
        - {name: caf-node-0, secret: {secretName: caf-node-0, defaultMode: 0440}}
        - {name: caf-node-1, secret: {secretName: caf-node-1, defaultMode: 0440}}
        - {name: caf-node-2, secret: {secretName: caf-node-2, defaultMode: 0440}}
        - {name: exchange, secret: {secretName: exchange, defaultMode: 0440}}
        - {name: run, emptyDir: {}}
  volumeClaimTemplates:
    - metadata: {name: state}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
