description: a check @name@ that stops reporting is critical after a minute
cases:
- name: fires two minutes after the last result and resolves after the next one
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: n1, check_name: @name@, result: pass, ttl: 1m}
    - {type: metric, node: n1, name: alive, value: 1, ttl: 1h}
  - at: 1m59s
    expect: {alerts: []}
  - at: 2m
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing, severity: critical}]
  - at: 2m30s
    send: {type: health_check, node: n1, check_name: @name@, result: pass, error: null, ttl: 1h}
  - at: 2m45s
    expect:
      alerts: [{alert_type: @name@, node: n1, state: resolved}]
- name: a check that reports does not fire
  timeline:
  - at: 10m
    every: {from: 0s, to: 10m, step: 30s, send: {type: health_check, node: n1, check_name: @name@, result: pass, ttl: 1m}}
    expect: {alerts: [], notifications: []}
