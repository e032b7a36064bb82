description: an alert that fires five times within an hour raises another one
cases:
- name: five times within the hour raise one alert
  timeline:
  - at: 47m
    every: {from: 0s, to: 36m, step: 12m, send: {type: component_health, node: n1, component: cache, status: unhealthy, ttl: 1h}}
  - at: 47m
    every: {from: 1m, to: 37m, step: 12m, send: {type: component_health, node: n1, component: cache, status: healthy, ttl: 1h}}
    expect:
      alerts: [{alert_type: component_unhealthy, state: resolved}, {alert_type: component_unhealthy, state: resolved}, {alert_type: component_unhealthy, state: resolved}, {alert_type: component_unhealthy, state: resolved}]
  - at: 48m
    send: {type: component_health, node: n1, component: cache, status: unhealthy, ttl: 1h}
    expect:
      alerts:
      - {alert_type: component_unhealthy, subject: n1/cache, state: firing}
      - {alert_type: @name@, subject: component_unhealthy n1/cache, state: firing, severity: info, value: 5}
  - at: 50m30s
    restart: true
  - at: 59m59s
    every: {from: 51m, to: 59m, step: 1m, send: {type: component_health, node: n1, component: cache, status: unhealthy, ttl: 1h}}
    expect: {alerts: []}
  - at: 60m
    expect:
      alerts: [{alert_type: @name@, state: resolved}]
- name: four times do not fire
  timeline:
  - at: 36m
    every: {from: 0s, to: 36m, step: 12m, send: {type: component_health, node: n1, component: cache, status: unhealthy, details: null, ttl: 3h}}
  - at: 37m
    every: {from: 1m, to: 37m, step: 12m, send: {type: component_health, node: n1, component: cache, status: healthy, ttl: 3h}}
  - at: 38m
    expect:
      alerts: [{alert_type: component_unhealthy, state: resolved}, {alert_type: component_unhealthy, state: resolved}, {alert_type: component_unhealthy, state: resolved}, {alert_type: component_unhealthy, state: resolved}]
  - at: 90m
    expect: {alerts: [], notifications: []}
