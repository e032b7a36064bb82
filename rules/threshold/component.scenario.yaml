description: a degraded component is a warning after a minute, an unhealthy one critical at once
cases:
- name: unhealthy is critical at once and resolves when healthy
  timeline:
  - at: 0s
    send: {type: component_health, node: n1, component: store, status: unhealthy, details: {response_time_ms: 900}, ttl: 1h}
  - at: 1s
    expect:
      alerts: [{alert_type: component_unhealthy, node: n1, subject: n1/store, state: firing, severity: critical}]
      notifications: [{receiver: log, change: fired}, {receiver: slack, change: fired}, {receiver: pagerduty, change: fired}]
  - at: 10s
    send: {type: component_health, node: n1, component: store, status: healthy, ttl: 1h}
  - at: 26s
    expect:
      alerts: [{alert_type: component_unhealthy, node: n1, state: resolved}]
- name: degraded is a warning after a minute
  timeline:
  - at: 0s
    send: {type: component_health, node: n1, component: store, status: degraded, details: null, last_check: null, ttl: 1h}
  - at: 61s
    expect:
      alerts: [{alert_type: component_degraded, node: n1, subject: n1/store, state: firing, severity: warning}]
      notifications: [{receiver: log}, {receiver: slack}]
  - at: 70s
    send: {type: component_health, node: n1, component: store, status: healthy, ttl: 1h}
  - at: 101s
    expect:
      alerts: [{alert_type: component_degraded, node: n1, state: resolved}]
- name: a degraded component that recovers briefly and then fails is not back to normal
  timeline:
  - at: 0s
    send: {type: component_health, node: n1, component: store, status: degraded, ttl: 1h}
  - at: 70s
    send: {type: component_health, node: n1, component: store, status: healthy, ttl: 1h}
  - at: 80s
    send: {type: component_health, node: n1, component: store, status: unhealthy, ttl: 1h}
  - at: 3m
    expect:
      alerts: [{alert_type: component_degraded, state: firing}, {alert_type: component_unhealthy, state: firing}]
  - at: 4m
    send: {type: component_health, node: n1, component: store, status: healthy, ttl: 1h}
  - at: 5m
    expect:
      alerts: [{alert_type: component_degraded, state: resolved}, {alert_type: component_unhealthy, state: resolved}]
- name: two stores of one component are two alerts
  timeline:
  - at: 0s
    send:
    - {type: component_health, node: n1, component: store_worker, status: unhealthy, details: {store_id: orders}, ttl: 1h}
    - {type: component_health, node: n1, component: store_worker, status: healthy, details: {store_id: users}, ttl: 1h}
  - at: 20s
    expect:
      alerts: [{alert_type: component_unhealthy, subject: n1/store_worker/orders, state: firing}]
- name: a restart neither loses nor repeats it
  timeline:
  - at: 0s
    send: {type: component_health, node: n1, component: store, status: unhealthy, ttl: 1h}
  - at: 1s
    expect:
      alerts: [{alert_type: component_unhealthy, node: n1, state: firing}]
  - at: 2s
    restart: true
  - at: 3s
    send: {type: component_health, node: n1, component: store, status: unhealthy, ttl: 1h}
  - at: 4m
    expect: {alerts: [], notifications: []}
- name: a clock that is set back by an hour delays the alert by less than half a minute
  timeline:
  - at: 0s
    send: {type: component_health, node: n1, component: store, status: healthy, timestamp: "2026-01-05T02:59:59.9Z", ttl: 1h}
  - at: 10s
    send: {type: component_health, node: n1, component: store, status: unhealthy, timestamp: "2026-01-05T02:00:10Z", ttl: 1h}
  - at: 20s
    send: {type: component_health, node: n1, component: store, status: unhealthy, timestamp: "2026-01-05T02:00:20Z", ttl: 1h}
  - at: 39s
    expect:
      alerts: [{alert_type: component_unhealthy, node: n1, subject: n1/store, state: firing, severity: critical}]
- name: a problem that ended before its readings arrived does not fire
  timeline:
  - at: 10s
    send: {type: component_health, node: n1, component: store, status: unhealthy, timestamp: "2026-01-02T03:00:00Z"}
  - at: 11s
    send: {type: component_health, node: n1, component: store, status: healthy, timestamp: "2026-01-02T03:10:00Z"}
  - at: 12s
    send: {type: component_health, node: n1, component: store, status: healthy, timestamp: "2026-01-05T03:00:11.9Z", ttl: 1h}
  - at: 30m
    expect: {alerts: [], notifications: []}
- name: a warm-up does not fire
  timeline:
  - at: 0s
    send: {type: component_health, node: n1, component: store, status: degraded, ttl: 1h}
  - at: 50s
    send: {type: component_health, node: n1, component: store, status: healthy, ttl: 1h}
  - at: 10m
    expect: {alerts: [], notifications: []}
- name: half of the checks fail after a good time, which pages within ten minutes and says why
  timeline:
  - at: 10m
    every:
      from: 0s
      until: 10m
      step: 10s
      send:
      - {type: health_check, node: shop, check_name: page, result: pass, details: {component: site, last_error: status 500}}
      - {type: component_health, node: shop, component: site, status: healthy, details: {check: page}}
  - at: 18m
    every:
      from: 10m10s
      until: 18m
      step: 20s
      send:
      - {type: health_check, node: shop, check_name: page, result: fail, error: status 500, details: {component: site}}
      - {type: component_health, node: shop, component: site, status: degraded, details: {check: page}}
  - at: 18m
    every:
      from: 10m20s
      until: 18m
      step: 20s
      send:
      - {type: health_check, node: shop, check_name: page, result: pass, details: {component: site, last_error: status 500}}
      - {type: component_health, node: shop, component: site, status: healthy, details: {check: page}}
    expect:
      alerts: [{alert_type: component_unhealthy, subject: shop/site, state: firing, severity: critical, message: "shop failed 21 of its last 61 checks: status 500"}]
- name: every tenth check fails, which warns until that has ended
  timeline:
  - at: 15m
    every:
      from: 0s
      until: 15m
      step: 10s
      send:
      - {type: health_check, node: shop, check_name: page, result: pass, details: {component: site, last_error: status 500}}
      - {type: component_health, node: shop, component: site, status: healthy, details: {check: page}}
  - at: 15m
    every:
      from: 5s
      until: 15m
      step: 90s
      send:
      - {type: health_check, node: shop, check_name: page, result: fail, error: status 500, details: {component: site}}
      - {type: component_health, node: shop, component: site, status: degraded, details: {check: page}}
    expect:
      alerts: [{alert_type: component_unhealthy, state: firing, severity: warning}]
      recoveries: []
  - at: 31m
    every:
      from: 15m10s
      until: 31m
      step: 10s
      send:
      - {type: health_check, node: shop, check_name: page, result: pass, details: {component: site, last_error: status 500}}
      - {type: component_health, node: shop, component: site, status: healthy, details: {check: page}}
    expect:
      alerts: [{alert_type: component_unhealthy, state: resolved}]
- name: one failure in a hundred does not fire
  timeline:
  - at: 70m
    every:
      from: 0s
      until: 70m
      step: 10s
      send:
      - {type: health_check, node: shop, check_name: page, result: pass, details: {component: site, last_error: status 500}}
      - {type: component_health, node: shop, component: site, status: healthy, details: {check: page}}
  - at: 70m
    every:
      from: 5s
      until: 70m
      step: 16m40s
      send:
      - {type: health_check, node: shop, check_name: page, result: fail, error: status 500, details: {component: site}}
      - {type: component_health, node: shop, component: site, status: degraded, details: {check: page}}
    expect:
      alerts: []
      notifications: []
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
