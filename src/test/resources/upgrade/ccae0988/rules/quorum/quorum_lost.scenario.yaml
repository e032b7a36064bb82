description: fewer nodes up than the quorum is critical and notifies the manager at once; without a topology there is no such alert
cases:
- name: two unhealthy nodes of three lose the quorum, and one that recovers restores it
  clusters: {default: {nodes: [n1, n2, n3], quorum: 2}}
  timeline:
  - at: 0s
    send:
    - {type: component_health, node: n1, component: store, status: healthy, ttl: 1h}
    - {type: component_health, node: n2, component: store, status: healthy, ttl: 1h}
    - {type: component_health, node: n3, component: store, status: healthy, ttl: 1h}
  - at: 10s
    send:
    - {type: component_health, node: n2, component: store, status: unhealthy, ttl: 1h}
    - {type: component_health, node: n3, component: store, status: unhealthy, ttl: 1h}
  - at: 16s
    expect:
      alerts:
      - {alert_type: component_unhealthy, node: n2, state: firing}
      - {alert_type: component_unhealthy, node: n3, state: firing}
      - {alert_type: quorum_lost, node: null, subject: default, state: firing, severity: critical}
      escalations: [{level: 1}]
  - at: 60s
    send: {type: component_health, node: n3, component: store, status: healthy, ttl: 1h}
  - at: 76s
    expect:
      alerts:
      - {alert_type: component_unhealthy, node: n3, state: resolved}
      - {alert_type: quorum_lost, state: resolved}
- name: silent nodes lose the quorum too
  clusters: {default: {nodes: [n1, n2, n3], quorum: 2}}
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, ttl: 1h}
    - {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 5}
    - {type: resource_usage, node: n3, resource_type: cpu, usage_percent: 5}
  - at: 66s
    expect:
      alerts:
      - {alert_type: node_silent, node: n2, state: firing}
      - {alert_type: node_silent, node: n3, state: firing}
      - {alert_type: quorum_lost, state: firing, severity: critical}
- name: a restart neither loses nor repeats it
  clusters: {default: {nodes: [n1, n2, n3], quorum: 2}}
  timeline:
  - at: 0s
    send:
    - {type: component_health, node: n1, component: store, status: healthy, ttl: 1h}
    - {type: component_health, node: n2, component: store, status: unhealthy, ttl: 1h}
    - {type: component_health, node: n3, component: store, status: unhealthy, ttl: 1h}
  - at: 6s
    expect:
      alerts:
      - {alert_type: component_unhealthy, node: n2, state: firing}
      - {alert_type: component_unhealthy, node: n3, state: firing}
      - {alert_type: quorum_lost, state: firing}
  - at: 10s
    restart: true
  - at: 20s
    send:
    - {type: component_health, node: n1, component: store, status: healthy, ttl: 1h}
    - {type: component_health, node: n2, component: store, status: unhealthy, ttl: 1h}
    - {type: component_health, node: n3, component: store, status: unhealthy, ttl: 1h}
  - at: 2m
    expect: {alerts: [], notifications: []}
- name: one node of three down does not fire
  clusters: {default: {nodes: [n1, n2, n3], quorum: 2}}
  timeline:
  - at: 0s
    send:
    - {type: component_health, node: n1, component: store, status: healthy, details: null, ttl: 1h}
    - {type: component_health, node: n2, component: store, status: degraded, last_check: null, ttl: 1h}
    - {type: component_health, node: n3, component: store, status: unhealthy, ttl: 1h}
  - at: 50s
    expect:
      alerts: [{alert_type: component_unhealthy, node: n3, state: firing}]
- name: a cluster without a topology does not fire
  timeline:
  - at: 0s
    send:
    - {type: component_health, node: n1, component: store, status: unhealthy, ttl: 1h}
    - {type: component_health, node: n2, component: store, status: unhealthy, ttl: 1h}
  - at: 4m
    expect:
      alerts:
      - {alert_type: component_unhealthy, node: n1, state: firing}
      - {alert_type: component_unhealthy, node: n2, state: firing}
