description: a broken workload is one message
cases:
- name: it hides its own pods and rollout, but not the pods of a workload with a longer name
  series:
    kubernetes_deployment_missing_percent{node=n1, namespace=shop, deployment=api}: 100x20
    kubernetes_rollout_expired{node=n1, namespace=shop, deployment=api}: 0x9 1x10
    kubernetes_pod_unready{node=n1, namespace=shop, pod=api-7d9f8b6c5-x2x4z}: 1x20
    kubernetes_pod_unready{node=n1, namespace=shop, pod=api-worker-0}: 1x20
  timeline:
  - at: 18m
    expect:
      alerts:
      - {alert_type: kubernetes_workload_unavailable, severity: critical, not_told: null}
      - {alert_type: kubernetes_rollout_stuck, suppression: {kind: consequence}}
      - {alert_type: kubernetes_pod_not_ready, labels: {pod: api-7d9f8b6c5-x2x4z}, suppression: {kind: consequence}}
      - {alert_type: kubernetes_pod_not_ready, labels: {pod: api-worker-0}, not_told: null}
- name: a rollout replaces its pods in time
  series:
    kubernetes_deployment_missing_percent{node=n1, namespace=shop, deployment=api}: 50x10 0x5
    kubernetes_pod_unready{node=n1, namespace=shop, pod=api-7d9f8b6c5-x2x4z}: 1x10 0x5
  timeline:
  - {at: 16m, expect: {alerts: [], notifications: []}}
- name: a full volume on three nodes is one message, and a claim of the same name elsewhere has its own
  series:
    kubernetes_volume_percent{node=n1, namespace=shop, persistentvolumeclaim=media}: 99x10
    kubernetes_volume_percent{node=n2, namespace=shop, persistentvolumeclaim=media}: 99x10
    kubernetes_volume_percent{node=n3, namespace=shop, persistentvolumeclaim=media}: 99x10
    kubernetes_volume_percent{node=a1, namespace=shop, persistentvolumeclaim=media}: 86x12
  timeline:
  - at: 11m
    expect:
      alerts:
      - {alert_type: kubernetes_volume_full, node: a1, severity: warning, not_told: null}
      - {alert_type: kubernetes_volume_full, node: n1, severity: critical, not_told: null}
      - {alert_type: kubernetes_volume_full, node: n2, suppression: {kind: consequence}}
      - {alert_type: kubernetes_volume_full, node: n3, suppression: {kind: consequence}}
- name: a silenced node does not hide the full volume of another
  series:
    kubernetes_volume_percent{node=n1, namespace=shop, persistentvolumeclaim=media}: 99x10
    kubernetes_volume_percent{node=n2, namespace=shop, persistentvolumeclaim=media}: 99x10
  timeline:
  - {at: 0s, silence: {matchers: [node=n1], for: 1h}}
  - at: 11m
    expect:
      alerts:
      - {alert_type: kubernetes_volume_full, node: n1, suppression: {kind: silence}}
      - {alert_type: kubernetes_volume_full, node: n2, severity: critical, not_told: null}
