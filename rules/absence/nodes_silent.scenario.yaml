description: several silent nodes with a common label, or most of a cluster, are one alert
cases:
- name: nodes of one rack are one alert, which ends when they report
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, labels: {rack: r7}}
    - {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 5, labels: {rack: r7}}
    - {type: resource_usage, node: n3, resource_type: cpu, usage_percent: 5, labels: {rack: r7}}
    - {type: resource_usage, node: n4, resource_type: cpu, usage_percent: 5, labels: {rack: r8}, ttl: 1h}
    - {type: resource_usage, node: n5, resource_type: cpu, usage_percent: 5, labels: {rack: r8}, ttl: 1h}
    - {type: resource_usage, node: n6, resource_type: cpu, usage_percent: 5, labels: {rack: r8}, ttl: 1h}
  - at: 61s
    expect:
      alerts:
      - {alert_type: nodes_silent, subject: rack r7, state: firing, severity: warning, labels: {rack: r7}}
      - {alert_type: node_silent, node: n1, state: firing, not_told: consequence of nodes_silent rack r7}
      - {alert_type: node_silent, node: n2, state: firing, not_told: consequence of nodes_silent rack r7}
      - {alert_type: node_silent, node: n3, state: firing, not_told: consequence of nodes_silent rack r7}
      notifications: [{receiver: log, alert_type: nodes_silent}, {receiver: slack, alert_type: nodes_silent}]
  - at: 2m
    restart: true
  - at: 5m
    expect: {alerts: [], notifications: []}
  - at: 5m10s
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, labels: {rack: r7}, ttl: 1h}
    - {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 5, labels: {rack: r7}, ttl: 1h}
    - {type: resource_usage, node: n3, resource_type: cpu, usage_percent: 5, labels: {rack: r7}, ttl: 1h}
  - at: 5m26s
    expect:
      notifications: [{receiver: log, change: resolved}, {receiver: slack, change: resolved}]
- name: nodes that fail many minutes apart do not point at their switch
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, labels: {switch: sw1}}
    - {type: resource_usage, node: n4, resource_type: cpu, usage_percent: 5, labels: {switch: sw1}, ttl: 1h}
    - {type: resource_usage, node: n5, resource_type: cpu, usage_percent: 5, labels: {switch: sw1}, ttl: 1h}
    - {type: resource_usage, node: n6, resource_type: cpu, usage_percent: 5, labels: {switch: sw1}, ttl: 1h}
  - at: 6m
    send:
    - {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 5, labels: {switch: sw1}}
  - at: 12m
    send:
    - {type: resource_usage, node: n3, resource_type: cpu, usage_percent: 5, labels: {switch: sw1}}
  - at: 14m
    expect:
      alerts:
      - {alert_type: node_silent, node: n1, state: firing}
      - {alert_type: node_silent, node: n2, state: firing}
      - {alert_type: node_silent, node: n3, state: firing}
- name: a lost source of telemetry is one alert of the cluster, critical if it is configured
  clusters: {default: {nodes: [n1, n2, n3, n4], quorum: 1}}
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
    - {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 5}
    - {type: resource_usage, node: n3, resource_type: cpu, usage_percent: 5}
    - {type: resource_usage, node: n4, resource_type: cpu, usage_percent: 5, ttl: 12h}
  - at: 61s
    expect:
      notifications: [{receiver: log, alert_type: nodes_silent}, {receiver: slack, alert_type: nodes_silent}]
  - at: 9m
    expect:
      notifications:
      - {receiver: log, change: raised, alert_type: nodes_silent}
      - {receiver: slack, change: raised, alert_type: nodes_silent}
      - {receiver: pagerduty, change: raised, alert_type: nodes_silent}
- name: a rack that is configured is critical after 4 minutes
  clusters: {default: {nodes: [n1, n2, n3, n4, n5, n6, n7], quorum: 1}}
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, labels: {rack: r7}}
    - {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 5, labels: {rack: r7}}
    - {type: resource_usage, node: n3, resource_type: cpu, usage_percent: 5, labels: {rack: r7}}
    - {type: resource_usage, node: n4, resource_type: cpu, usage_percent: 5, ttl: 12h}
    - {type: resource_usage, node: n5, resource_type: cpu, usage_percent: 5, ttl: 12h}
    - {type: resource_usage, node: n6, resource_type: cpu, usage_percent: 5, ttl: 12h}
    - {type: resource_usage, node: n7, resource_type: cpu, usage_percent: 5, ttl: 12h}
  - at: 4m50s
    expect:
      notifications:
      - {receiver: log, alert_type: nodes_silent, change: fired}
      - {receiver: slack, alert_type: nodes_silent, change: fired}
  - at: 9m
    expect:
      notifications:
      - {receiver: log, change: raised, subject: rack r7, labels: {rack: r7}}
      - {receiver: slack, change: raised, subject: rack r7}
      - {receiver: pagerduty, change: raised, subject: rack r7}
- name: nodes that report do not fire
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, labels: {rack: r7}, ttl: 1h}
    - {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 5, labels: null, ttl: 1h}
    - {type: resource_usage, node: n3, resource_type: cpu, usage_percent: 5, labels: {rack: r7}, ttl: 1h}
  - at: 30m
    expect: {alerts: [], notifications: []}
- name: most nodes are one page if their scrapes fail
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
    - {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 5}
    - {type: resource_usage, node: n3, resource_type: cpu, usage_percent: 5}
  - at: 15s
    send:
    - {type: health_check, node: n1, check_name: node, result: fail, details: {node_connection: unknown}, ttl: 1h}
    - {type: health_check, node: n2, check_name: node, result: fail, details: {node_connection: unknown}, ttl: 1h}
    - {type: health_check, node: n3, check_name: node, result: fail, details: {node_connection: unknown}, ttl: 1h}
  - at: 4m
    expect:
      notifications:
      - {receiver: log, alert_type: nodes_silent, severity: warning}
      - {receiver: slack, alert_type: nodes_silent, severity: warning}
  - at: 8m
    expect:
      notifications:
      - {receiver: log, alert_type: nodes_silent, severity: critical}
      - {receiver: slack, alert_type: nodes_silent, severity: critical}
      - {receiver: pagerduty, alert_type: nodes_silent, severity: critical}
- name: the nodes of a rack are one page if their scrapes fail
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, labels: {rack: r1}}
    - {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 5, labels: {rack: r1}}
    - {type: resource_usage, node: n3, resource_type: cpu, usage_percent: 5, labels: {rack: r1}}
    - {type: resource_usage, node: n4, resource_type: cpu, usage_percent: 5, ttl: 1h}
    - {type: resource_usage, node: n5, resource_type: cpu, usage_percent: 5, ttl: 1h}
    - {type: resource_usage, node: n6, resource_type: cpu, usage_percent: 5, ttl: 1h}
  - at: 15s
    send:
    - {type: health_check, node: n1, check_name: node, result: fail, details: {node_connection: unknown}, labels: {rack: r1}, ttl: 1h}
    - {type: health_check, node: n2, check_name: node, result: fail, details: {node_connection: unknown}, labels: {rack: r1}, ttl: 1h}
    - {type: health_check, node: n3, check_name: node, result: fail, details: {node_connection: unknown}, labels: {rack: r1}, ttl: 1h}
  - at: 4m
    expect:
      notifications:
      - {receiver: log, subject: rack r1, severity: warning}
      - {receiver: slack, subject: rack r1, severity: warning}
  - at: 8m
    expect:
      notifications:
      - {receiver: log, subject: rack r1, severity: critical}
      - {receiver: slack, subject: rack r1, severity: critical}
      - {receiver: pagerduty, subject: rack r1, severity: critical}
- name: machines that have reported for an hour are one page
  timeline:
  - at: 1h
    every:
      from: 0s
      until: 1h
      step: 30s
      send:
      - {type: resource_usage, node: n1, resource_type: memory, usage_percent: 5}
      - {type: resource_usage, node: n2, resource_type: memory, usage_percent: 5}
      - {type: resource_usage, node: n3, resource_type: memory, usage_percent: 5}
  - at: 1h4m
    expect:
      notifications: [{receiver: log, severity: warning}, {receiver: slack, severity: warning}]
  - at: 1h9m
    expect:
      notifications:
      - {receiver: log, subject: all nodes, severity: critical}
      - {receiver: slack, subject: all nodes, severity: critical}
      - {receiver: pagerduty, subject: all nodes, severity: critical}
- name: so are the machines of a rack
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: n4, resource_type: memory, usage_percent: 5, ttl: 2h}
    - {type: resource_usage, node: n5, resource_type: memory, usage_percent: 5, ttl: 2h}
    - {type: resource_usage, node: n6, resource_type: memory, usage_percent: 5, ttl: 2h}
  - at: 1h
    every:
      from: 0s
      until: 1h
      step: 30s
      send:
      - {type: resource_usage, node: n1, resource_type: memory, usage_percent: 5, labels: {rack: r1}}
      - {type: resource_usage, node: n2, resource_type: memory, usage_percent: 5, labels: {rack: r1}}
      - {type: resource_usage, node: n3, resource_type: memory, usage_percent: 5, labels: {rack: r1}}
  - at: 1h4m
    expect:
      notifications: [{receiver: log, severity: warning}, {receiver: slack, severity: warning}]
  - at: 1h9m
    expect:
      notifications:
      - {receiver: log, subject: rack r1, severity: critical}
      - {receiver: slack, subject: rack r1, severity: critical}
      - {receiver: pagerduty, subject: rack r1, severity: critical}
