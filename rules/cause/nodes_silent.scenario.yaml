description: silent nodes with a common label are consequences of one cause
cases:
- name: one notification for the nodes of a rack, another for a node elsewhere
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, labels: {rack: r7}}
    - {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 5, labels: {rack: r7}}
    - {type: resource_usage, node: n3, resource_type: cpu, usage_percent: 5, labels: {rack: r7}}
    - {type: resource_usage, node: n4, resource_type: cpu, usage_percent: 5, labels: {rack: r8}}
    - {type: resource_usage, node: n5, resource_type: cpu, usage_percent: 5, labels: {rack: r8}, ttl: 1h}
    - {type: resource_usage, node: n6, resource_type: cpu, usage_percent: 5, labels: {rack: r8}, ttl: 1h}
    - {type: resource_usage, node: n7, resource_type: cpu, usage_percent: 5, labels: {rack: r8}, ttl: 1h}
    - {type: resource_usage, node: n8, resource_type: cpu, usage_percent: 5, labels: {rack: r8}, ttl: 1h}
  - at: 61s
    expect:
      alerts:
      - {alert_type: nodes_silent, subject: rack r7, state: firing, not_told: null}
      - {alert_type: node_silent, node: n1, not_told: consequence of nodes_silent rack r7}
      - {alert_type: node_silent, node: n2, not_told: consequence of nodes_silent rack r7}
      - {alert_type: node_silent, node: n3, not_told: consequence of nodes_silent rack r7}
      - {alert_type: node_silent, node: n4, not_told: null}
- name: two silent nodes have no common cause
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, labels: {rack: r7}}
    - {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 5, labels: {rack: r7}}
    - {type: resource_usage, node: n3, resource_type: cpu, usage_percent: 5, labels: {rack: r7}, ttl: 1h}
    - {type: resource_usage, node: n4, resource_type: cpu, usage_percent: 5, labels: {rack: r7}, ttl: 1h}
  - at: 61s
    expect:
      alerts:
      - {alert_type: node_silent, node: n1, not_told: null}
      - {alert_type: node_silent, node: n2, not_told: null}
- name: nodes that report in time do not fire
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, labels: {rack: r7}, ttl: 1h}
    - {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 5, labels: {rack: r7}, ttl: 1h}
  - at: 50m
    expect: {alerts: [], notifications: []}
- name: two machines of a dead Prometheus are one page
  timeline:
  - at: 1h
    every:
      from: 0s
      until: 1h
      step: 30s
      send:
      - {type: resource_usage, node: n1, resource_type: memory, usage_percent: 5}
      - {type: health_check, node: n1, check_name: scrape, result: pass}
      - {type: resource_usage, node: n2, resource_type: memory, usage_percent: 5}
      - {type: health_check, node: n2, check_name: scrape, result: pass}
  - at: 1h5m
    expect:
      alerts: [{alert_type: node_silent, node: n1, severity: warning}, {alert_type: node_silent, node: n2, severity: warning}]
  - at: 1h7m
    expect:
      alerts:
      - {alert_type: node_silent, node: n1, severity: critical}
      - {alert_type: node_silent, node: n2, severity: critical, not_told: consequence of node_silent n1}
