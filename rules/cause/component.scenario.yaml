description: a probe that fails is one message
cases:
- name: the check follows its component, and another check does not
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: shop, check_name: shop-page, result: fail, ttl: 1h}
    - {type: component_health, node: shop, component: page, status: unhealthy, details: {check: shop-page, error: status 500}, ttl: 1h}
  - at: 1m
    send: {type: health_check, node: shop, check_name: "plugin:mail", result: fail, ttl: 1h}
    expect:
      notifications:
      - {receiver: log, alert_type: component_unhealthy}
      - {receiver: slack, alert_type: component_unhealthy, message: "page is unhealthy: status 500"}
      - {receiver: pagerduty, alert_type: component_unhealthy}
  - at: 2m
    expect:
      notifications: [{receiver: log, subject: "shop/plugin:mail"}, {receiver: slack, subject: "shop/plugin:mail"}]
- name: a degraded component that gets worse is not called normal, and has no reminders of its own
  timeline:
  - at: 0s
    send: {type: component_health, node: n1, component: store, status: degraded, ttl: 2h}
  - at: 70s
    send: {type: component_health, node: n1, component: store, status: unhealthy, ttl: 2h}
  - at: 80s
    ack: {alert_type: component_unhealthy, by: ann}
    expect:
      notifications:
      - {receiver: log, alert_type: component_degraded, change: fired}
      - {receiver: slack, alert_type: component_degraded, change: fired}
      - {receiver: log, alert_type: component_unhealthy, change: fired}
      - {receiver: slack, alert_type: component_unhealthy, change: fired}
      - {receiver: pagerduty, change: fired}
      - {receiver: log, change: acknowledged}
      - {receiver: slack, change: acknowledged}
      - {receiver: pagerduty, change: acknowledged}
  - at: 1h
    expect: {notifications: [], escalations: []}
  - at: 61m
    send: {type: component_health, node: n1, component: store, status: healthy, ttl: 2h}
  - at: 63m
    expect:
      alerts: [{alert_type: component_degraded, state: resolved}, {alert_type: component_unhealthy, state: resolved}]
- name: nor does the warning about persistence escalate once its failure is acknowledged
  timeline:
  - at: 0s
    send: {type: component_health, node: n1, component: persistence, status: degraded, ttl: 2h}
  - at: 70s
    send: {type: component_health, node: n1, component: persistence, status: unhealthy, ttl: 2h}
  - at: 80s
    ack: {alert_type: persistence_failure, by: ann}
  - at: 1h
    expect: {escalations: []}
- name: a probe that passes does not fire
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: shop, check_name: shop-page, result: pass, ttl: 1h}
    - {type: component_health, node: shop, component: page, status: healthy, details: {check: shop-page}, ttl: 1h}
  - at: 10m
    expect: {alerts: [], notifications: []}
- name: a site that returns 503 is one problem
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: shop, resource_type: cpu, usage_percent: 5, ttl: 32s}
  - at: 10s
    send:
    - {type: health_check, node: shop, check_name: page, result: fail, details: {component: page, node_connection: unknown}, ttl: 1h}
    - {type: component_health, node: shop, component: page, status: degraded, details: {check: page, node_connection: unknown}, ttl: 1h}
  - at: 40s
    send:
    - {type: component_health, node: shop, component: page, status: unhealthy, details: {check: page, node_connection: unknown}, ttl: 1h}
  - at: 5m15s
    expect:
      notifications:
      - {receiver: log, alert_type: component_unhealthy}
      - {receiver: slack, alert_type: component_unhealthy}
      - {receiver: pagerduty, alert_type: component_unhealthy}
- name: sites behind a lost proxy are one problem
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: shop, check_name: page, result: fail, details: {component: page, node_connection: unknown, proxy: "squid:3128"}, ttl: 1h}
    - {type: health_check, node: blog, check_name: page, result: fail, details: {component: page, node_connection: unknown, proxy: "squid:3128"}, ttl: 1h}
  - at: 30s
    send:
    - {type: component_health, node: shop, component: page, status: unhealthy, details: {check: page, node_connection: unknown}, ttl: 1h}
    - {type: component_health, node: blog, component: page, status: unhealthy, details: {check: page, node_connection: unknown}, ttl: 1h}
  - at: 5m15s
    expect:
      notifications:
      - {receiver: log, subject: "proxy squid:3128"}
      - {receiver: slack, subject: "proxy squid:3128"}
      - {receiver: pagerduty, subject: "proxy squid:3128"}
- name: a probe that runs every 40 seconds and often fails notifies of no single failure
  timeline:
  - at: 8m
    every:
      from: 0s
      until: 8m
      step: 2m
      send:
      - {type: health_check, node: shop, check_name: page, result: pass, details: {component: site, last_error: status 500}}
      - {type: component_health, node: shop, component: site, status: healthy, details: {check: page}}
  - at: 8m
    every:
      from: 40s
      until: 8m
      step: 2m
      send:
      - {type: health_check, node: shop, check_name: page, result: fail, error: status 500, details: {component: site}}
      - {type: component_health, node: shop, component: site, status: degraded, details: {check: page}}
  - at: 8m
    every:
      from: 80s
      until: 8m
      step: 2m
      send:
      - {type: health_check, node: shop, check_name: page, result: fail, error: status 500, details: {component: site}}
      - {type: component_health, node: shop, component: site, status: degraded, details: {check: page}}
  - at: 8m1s
    ack: {alert_type: component_unhealthy, by: ann}
    expect: {escalations: []}
  - at: 20m
    every:
      from: 10m
      until: 20m
      step: 2m
      send:
      - {type: health_check, node: shop, check_name: page, result: pass, details: {component: site, last_error: status 500}}
      - {type: component_health, node: shop, component: site, status: healthy, details: {check: page}}
  - at: 20m
    every:
      from: 8m40s
      until: 20m
      step: 2m
      send:
      - {type: health_check, node: shop, check_name: page, result: fail, error: status 500, details: {component: site}}
      - {type: component_health, node: shop, component: site, status: degraded, details: {check: page}}
  - at: 20m
    every:
      from: 9m20s
      until: 20m
      step: 2m
      send:
      - {type: health_check, node: shop, check_name: page, result: fail, error: status 500, details: {component: site}}
      - {type: component_health, node: shop, component: site, status: degraded, details: {check: page}}
    expect:
      notifications: []
