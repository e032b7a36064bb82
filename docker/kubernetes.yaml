# The same as compose.yaml, with a PostgreSQL that is there already; docker/README.md has the reasons.
apiVersion: v1
kind: Service
metadata: {name: tocsin-members}
spec:
  # members find each other before they are ready
  publishNotReadyAddresses: true
  clusterIP: None
  selector: {app: tocsin}
  ports: [{name: hazelcast, port: 5701}, {name: bus, port: 5702}]
---
apiVersion: v1
kind: Service
metadata: {name: tocsin}
spec:
  selector: {app: tocsin}
  ports: [{name: http, port: 8626}]
---
# Hazelcast (5701) and the event bus (5702) know no password: members only. The API is for this namespace.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: tocsin}
spec:
  podSelector: {matchLabels: {app: tocsin}}
  policyTypes: [Ingress]
  ingress:
  - from: [{podSelector: {matchLabels: {app: tocsin}}}]
    ports: [{port: 5701}, {port: 5702}]
  - from: [{podSelector: {}}]
    ports: [{port: 8626}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: tocsin}
spec:
  serviceName: tocsin-members
  replicas: 3
  # all at once: a member that waits for the one before it would wait for ever if that one cannot start
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: tocsin}}
  template:
    metadata: {labels: {app: tocsin}}
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 15
      topologySpreadConstraints:
      - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: tocsin}}}
      containers:
      - name: tocsin
        image: tocsin
        env:
        - {name: TOCSIN__HAZELCAST__HOST, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        - {name: TOCSIN__HAZELCAST__BUS_PORT, value: "5702"}
        - {name: TOCSIN__HAZELCAST__MEMBERS, value: "tocsin-0.tocsin-members:5701,tocsin-1.tocsin-members:5701,tocsin-2.tocsin-members:5701"}
        - {name: TOCSIN__HTTP__HOST, value: 0.0.0.0}
        - {name: TOCSIN__HTTP__ALLOW_ANONYMOUS, value: "true"}
        - {name: TOCSIN__STORE__URL, value: "postgresql://tocsin@postgres:5432/tocsin"}
        - {name: TOCSIN__STORE__PASSWORD_FILE, value: /run/secrets/tocsin/postgres_password}
        - {name: TOCSIN__COLLECT__HOST__ENABLED, value: "false"}
        - {name: TOCSIN__ONCALL__CALLS_FOR, value: critical}
        - {name: TOCSIN__ONCALL__QUIET_HOURS, value: "22:00-07:00"}
        - {name: TOCSIN__ONCALL__SHIFT_NOTICES, value: "true"}
        - {name: TOCSIN__TELEMETRY__RECORD, value: "true"}
        - {name: TOCSIN__RECEIVERS__SLACK__URL_FILE, value: /run/secrets/tocsin/slack_url}
        - {name: TOCSIN__RECEIVERS__PAGERDUTY__ROUTING_KEY_FILE, value: /run/secrets/tocsin/pagerduty_key}
        ports: [{name: http, containerPort: 8626}]
        readinessProbe: {httpGet: {path: /-/ready, port: 8626}, periodSeconds: 5, timeoutSeconds: 3}
        # 15 minutes, as the first start after an upgrade may convert the database
        startupProbe: {httpGet: {path: /-/healthy, port: 8626}, periodSeconds: 5, timeoutSeconds: 3, failureThreshold: 180}
        # alive is not ready: a database that is away is no reason to restart
        livenessProbe: {httpGet: {path: /-/healthy, port: 8626}, periodSeconds: 10, timeoutSeconds: 3, failureThreshold: 6}
        resources: {requests: {cpu: 250m, memory: 1Gi}, limits: {memory: 1Gi}}
        securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
        volumeMounts:
        - {name: data, mountPath: /var/lib/tocsin}
        - {name: tmp, mountPath: /tmp}
        - {name: secrets, mountPath: /run/secrets/tocsin, readOnly: true}
      volumes:
      - {name: data, emptyDir: {}}
      - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 64Mi}}
      - {name: secrets, secret: {secretName: tocsin}}
