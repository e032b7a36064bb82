description: alerts about a node that is down are consequences of its failure
cases:
- name: one notification for a failed node, none for its component, checks and memory
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: n1, check_name: http, result: timeout, ttl: 1h}
    - {type: health_check, node: n1, check_name: tcp, result: timeout, ttl: 1h}
    - {type: component_health, node: n1, component: store, status: unhealthy, ttl: 1h}
    - {type: resource_usage, node: n1, resource_type: memory, usage_percent: 90, ttl: 1h}
  - at: 9s
    expect:
      alerts: [{alert_type: component_unhealthy, node: n1, state: firing, not_told: "waits until 2026-01-05T03:00:30Z for node_failure n1, which is pending"}]
      notifications: []
  - at: 2m
    expect:
      alerts:
      - {alert_type: node_failure, node: n1, state: firing}
      - {alert_type: component_unhealthy, node: n1, not_told: consequence of node_failure n1}
      - {alert_type: memory_usage, node: n1, state: firing, not_told: consequence of node_failure n1}
      - {alert_type: health_check_timeout, subject: n1/http, state: firing, not_told: consequence of node_failure n1}
      - {alert_type: health_check_timeout, subject: n1/tcp, state: firing, not_told: consequence of node_failure n1}
      notifications:
      - {receiver: log, alert_type: node_failure}
      - {receiver: slack, alert_type: node_failure}
      - {receiver: pagerduty, alert_type: node_failure}
- name: alerts that are still open when the node is up again are notified then
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: n1, check_name: http, result: timeout, ttl: 1h}
    - {type: health_check, node: n1, check_name: tcp, result: timeout, ttl: 1h}
    - {type: component_health, node: n1, component: store, status: unhealthy, ttl: 1h}
  - at: 20s
    send:
    - {type: health_check, node: n1, check_name: http, result: pass, ttl: 1h}
    - {type: health_check, node: n1, check_name: tcp, result: pass, ttl: 1h}
    expect:
      notifications: [{receiver: log}, {receiver: slack}, {receiver: pagerduty}]
  - at: 51s
    expect:
      alerts:
      - {alert_type: node_failure, state: resolved}
      - {alert_type: component_unhealthy, state: firing, not_told: null}
      notifications:
      - {receiver: log, change: resolved, alert_type: node_failure}
      - {receiver: slack, change: resolved, alert_type: node_failure}
      - {receiver: pagerduty, change: resolved, alert_type: node_failure}
      - {receiver: log, change: fired, alert_type: component_unhealthy}
      - {receiver: slack, change: fired, alert_type: component_unhealthy}
      - {receiver: pagerduty, change: fired, alert_type: component_unhealthy}
- name: alerts about another node are notified
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: n1, check_name: http, result: timeout, ttl: 1h}
    - {type: health_check, node: n1, check_name: tcp, result: timeout, ttl: 1h}
    - {type: component_health, node: n2, component: store, status: unhealthy, ttl: 1h}
  - at: 5s
    expect:
      notifications: [{receiver: log}, {receiver: slack}, {receiver: pagerduty}]
- name: a single failed check of a healthy node does not fire
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: n1, check_name: http, result: fail, ttl: 1h}
    - {type: health_check, node: n1, check_name: tcp, result: pass, ttl: 1h}
  - at: 8s
    send: {type: health_check, node: n1, check_name: http, result: pass, ttl: 1h}
  - at: 10m
    expect: {alerts: [], notifications: []}
