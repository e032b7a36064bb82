description: repeated short outages page, while a lossy link only warns
cases:
- name: two failures in a row every 80 seconds page, and after the repair only the end follows
  timeline:
  - at: 9m
    every:
      from: 0s
      until: 9m
      step: 10s
      send:
      - {type: health_check, node: shop, check_name: page, result: pass, details: {component: site}}
      - {type: component_health, node: shop, component: site, status: healthy, details: {check: page}}
  - at: 9m
    every:
      from: 63s
      until: 9m
      step: 80s
      send:
      - {type: health_check, node: shop, check_name: page, result: fail, error: status 502, details: {component: site}}
      - {type: component_health, node: shop, component: site, status: degraded, details: {check: page}}
  - at: 9m
    every:
      from: 66s
      until: 9m
      step: 80s
      send:
      - {type: health_check, node: shop, check_name: page, result: fail, error: status 502, details: {component: site}}
      - {type: component_health, node: shop, component: site, status: degraded, details: {check: page}}
    expect:
      alerts: [{alert_type: component_unhealthy, subject: shop/site, state: firing, severity: critical}]
      notifications: [{receiver: log, change: fired}, {receiver: slack, change: fired}, {receiver: pagerduty, change: fired}]
  - at: 40m
    every:
      from: 9m10s
      until: 40m
      step: 10s
      send:
      - {type: health_check, node: shop, check_name: page, result: pass, details: {component: site}}
      - {type: component_health, node: shop, component: site, status: healthy, details: {check: page}}
    expect:
      alerts: [{alert_type: component_unhealthy, state: resolved, severity: critical}]
      notifications: [{receiver: log, change: resolved}, {receiver: slack, change: resolved}, {receiver: pagerduty, change: resolved}]
- name: as many single failures only warn
  timeline:
  - at: 14m
    every:
      from: 0s
      until: 14m
      step: 10s
      send:
      - {type: health_check, node: shop, check_name: page, result: pass, details: {component: site}}
      - {type: component_health, node: shop, component: site, status: healthy, details: {check: page}}
  - at: 14m
    every:
      from: 63s
      until: 14m
      step: 40s
      send:
      - {type: health_check, node: shop, check_name: page, result: fail, error: status 502, details: {component: site}}
      - {type: component_health, node: shop, component: site, status: degraded, details: {check: page}}
    expect:
      alerts: [{alert_type: component_unhealthy, state: firing, severity: warning}]
- name: four short outages of a deployment do not fire
  timeline:
  - at: 20m
    every:
      from: 0s
      until: 20m
      step: 10s
      send:
      - {type: health_check, node: shop, check_name: page, result: pass, details: {component: site}}
      - {type: component_health, node: shop, component: site, status: healthy, details: {check: page}}
  - at: 20m
    every:
      from: 63s
      until: 6m
      step: 80s
      send:
      - {type: health_check, node: shop, check_name: page, result: fail, error: status 502, details: {component: site}}
      - {type: component_health, node: shop, component: site, status: degraded, details: {check: page}}
  - at: 20m
    every:
      from: 66s
      until: 6m
      step: 80s
      send:
      - {type: health_check, node: shop, check_name: page, result: fail, error: status 502, details: {component: site}}
      - {type: component_health, node: shop, component: site, status: degraded, details: {check: page}}
    expect: {alerts: [], notifications: []}
