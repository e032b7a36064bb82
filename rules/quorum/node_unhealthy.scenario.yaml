description: a node that its cluster lists as unhealthy is a warning, unless Tocsin sees it fail too
cases:
- name: a node that has never reported fires after 5 minutes, outlasts a restart, and resolves with a better report
  timeline:
  - at: 0s
    send: {type: cluster_health, status: unhealthy, degraded_nodes: [n2], unhealthy_nodes: [n4], quorum_status: available, ttl: 10m}
  - at: 4m59s
    expect: {notifications: []}
  - at: 5m1s
    expect:
      notifications:
      - {receiver: log, alert_type: node_unhealthy}
      - {receiver: slack, alert_type: node_unhealthy, subject: n4, severity: warning, message: its cluster reports n4 as unhealthy}
  - at: 6m
    restart: true
  - at: 14m
    expect: {notifications: []}
  - at: 14m1s
    send: {type: cluster_health, status: healthy, quorum_status: available, ttl: 1h}
  - at: 17m
    expect:
      notifications: [{receiver: log, change: resolved}, {receiver: slack, change: resolved}]
- name: a rolling restart lists no node for 5 minutes
  timeline:
  - {at: 0s, send: {type: cluster_health, status: degraded, unhealthy_nodes: [n1], ttl: 1h}}
  - {at: 3m, send: {type: cluster_health, status: degraded, unhealthy_nodes: [n2], ttl: 1h}}
  - {at: 6m, send: {type: cluster_health, status: degraded, unhealthy_nodes: [n3], ttl: 1h}}
  - {at: 9m, send: {type: cluster_health, status: healthy, ttl: 1h}}
  - {at: 20m, expect: {alerts: [], notifications: []}}
- name: a failure that Tocsin sees too adds nothing, also while the node joins its cluster again
  timeline:
  - at: 0s
    send:
    - {type: component_health, node: n1, component: store, status: unhealthy, ttl: 1h}
    - {type: cluster_health, status: degraded, unhealthy_nodes: [n1], quorum_status: available, ttl: 1h}
  - {at: 10m, send: {type: component_health, node: n1, component: store, status: healthy, ttl: 1h}}
  - {at: 13m, send: {type: cluster_health, status: healthy, quorum_status: available, ttl: 1h}}
  - {at: 30m, expect: {fires: [{alert_type: component_unhealthy}], does_not_fire: [{alert_type: node_unhealthy}]}}
- name: a lost quorum is one alert
  timeline:
  - {at: 0s, send: {type: cluster_health, status: unhealthy, unhealthy_nodes: [n1, n2], quorum_status: lost, ttl: 1h}}
  - {at: 10m, expect: {fires: [{alert_type: quorum_lost}], does_not_fire: [{alert_type: node_unhealthy}]}}
- name: the warning does not end because the node has got worse
  timeline:
  - {at: 0s, send: {type: cluster_health, status: degraded, unhealthy_nodes: [n1], ttl: 1h}}
  - {at: 6m, send: {type: system_alert, node: n1, alert_type: node_failure, severity: critical, message: n1 is down, ttl: 1h}}
  - at: 10m
    expect:
      alerts: [{alert_type: node_unhealthy, state: firing}, {alert_type: node_failure, state: firing}]
