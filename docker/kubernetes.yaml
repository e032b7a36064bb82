# Three members of Tocsin, for a PostgreSQL that is there already. You supply the image, the Secret "tocsin" and the
# configuration; docs/operations/kubernetes.md has the steps.
apiVersion: v1
kind: ConfigMap
metadata: {name: tocsin-config}
data:
  tocsin.yaml: |
    http:
      link: https://tocsin.example.org      # where people open Tocsin
    store:
      url: postgresql://tocsin@postgres:5432/tocsin
      # tls: verify-full                    # a new installation must choose; prefer verifies nothing
    receivers:
      slack: {url_file: /run/secrets/tocsin/slack_url}
      pagerduty: {routing_key_file: /run/secrets/tocsin/pagerduty_key}
---
# Your own rules, tables and scenarios. They apply beside the default rules of the image.
apiVersion: v1
kind: ConfigMap
metadata: {name: tocsin-rules}
data: {}
---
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
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: tocsin}
spec:
  podSelector: {matchLabels: {app: tocsin}}
  policyTypes: [Ingress]
  ingress:
  # only members may connect, as their key does not stop a flood of connections
  - from: [{podSelector: {matchLabels: {app: tocsin}}}]
    ports: [{port: 5701}, {port: 5702}]
  # the API needs an account, and Prometheus and the Ingress are in other namespaces
  - ports: [{port: 8626}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: tocsin}
spec:
  # a drain leaves a majority
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: {matchLabels: {app: tocsin}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: tocsin}
spec:
  serviceName: tocsin-members
  # as many as TOCSIN__HAZELCAST__MEMBERS lists
  replicas: 3
  # all at once: a member that waits for the one before it would wait for ever if that one cannot start
  podManagementPolicy: Parallel
  # a new member restores its clusters before a rollout stops the next one
  minReadySeconds: 20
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
      enableServiceLinks: false
      # preStop, and the 14 s after which a member that hangs while stopping ends itself
      terminationGracePeriodSeconds: 20
      topologySpreadConstraints:
      - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: tocsin}}}
      containers:
      - name: tocsin
        # replace it with the image that you pushed; no registry can answer for this name
        image: registry.invalid/tocsin:unset
        imagePullPolicy: IfNotPresent
        # these override the ConfigMap, so no configuration can switch the accounts off
        env:
        - {name: TOCSIN__HAZELCAST__HOST, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        - {name: TOCSIN__HAZELCAST__BUS_PORT, value: "5702"}
        - {name: TOCSIN__HAZELCAST__MEMBERS, value: "tocsin-0.tocsin-members:5701,tocsin-1.tocsin-members:5701,tocsin-2.tocsin-members:5701"}
        - {name: TOCSIN__HAZELCAST__KEY_FILE, value: /run/secrets/tocsin/members.pem}
        - {name: TOCSIN__HTTP__HOST, value: 0.0.0.0}
        - {name: TOCSIN__ACCOUNTS__USERS_FILE, value: /run/secrets/tocsin/users}
        - {name: TOCSIN__ACCOUNTS__TOKENS_FILE, value: /run/secrets/tocsin/tokens}
        - {name: TOCSIN__ACCOUNTS__SESSION_KEY_FILE, value: /run/secrets/tocsin/session_key}
        - {name: TOCSIN__STORE__PASSWORD_FILE, value: /run/secrets/tocsin/postgres_password}
        - {name: TOCSIN__COLLECT__HOST__ENABLED, value: "false"}
        # the image and the ConfigMaps alone say which rules are active
        - {name: TOCSIN__RULES__SHARE, value: "false"}
        ports: [{name: http, containerPort: 8626}]
        # a new pod gets requests once it has joined, reaches the database and has rules. It has 30 minutes, as the first
        # start after an upgrade may convert the database, and one on a busy node takes many minutes
        startupProbe: {httpGet: {path: /-/ready, port: 8626}, periodSeconds: 5, timeoutSeconds: 30, failureThreshold: 360}
        # not /-/ready: members go on alerting without their database, and its outage would take all of them out of the Service
        readinessProbe: {httpGet: {path: /-/healthy, port: 8626}, periodSeconds: 5, timeoutSeconds: 30}
        # a member that is short of CPU responds late, and a restart would only cost more of it
        livenessProbe: {httpGet: {path: /-/healthy, port: 8626}, periodSeconds: 30, timeoutSeconds: 30, failureThreshold: 6}
        # the Service stops sending requests before the member stops taking them
        lifecycle: {preStop: {exec: {command: [sleep, "5"]}}}
        resources: {requests: {cpu: 250m, memory: 1Gi}, limits: {memory: 1Gi}}
        securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
        # without subPath, which would keep changes from reaching the pod
        volumeMounts:
        - {name: config, mountPath: /opt/tocsin/config, readOnly: true}
        - {name: rules, mountPath: /opt/tocsin/rules/site, readOnly: true}
        - {name: secrets, mountPath: /run/secrets/tocsin, readOnly: true}
        - {name: data, mountPath: /var/lib/tocsin}
        - {name: tmp, mountPath: /tmp}
      volumes:
      - {name: config, configMap: {name: tocsin-config}}
      - {name: rules, configMap: {name: tocsin-rules}}
      - {name: secrets, secret: {secretName: tocsin, defaultMode: 288}}    # 0440, for the group fsGroup
      - {name: data, emptyDir: {}}
      - {name: tmp, emptyDir: {medium: Memory, sizeLimit: 64Mi}}
