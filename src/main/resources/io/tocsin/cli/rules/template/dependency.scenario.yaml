description: nodes behind a switch that is down raise no alerts of their own
cases:
- name: nodes behind a failed switch do not fire
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: switch1, check_name: uplink, result: fail, error: no carrier, ttl: 20m}
    - {type: health_check, node: n1, check_name: @name@, result: timeout, ttl: 20m}
    - {type: health_check, node: n2, check_name: @name@, result: timeout, error: null, ttl: 20m}
    expect:
      alerts: [{alert_type: @name@_switch, node: switch1, state: firing, severity: critical}]
  - at: 4m
    expect:
      # the shipped rules for health checks alert for each node; this rule does not fire
      alerts:
      - {alert_type: health_check_failed, node: switch1, state: firing}
      - {alert_type: health_check_timeout, node: n1, state: firing}
      - {alert_type: health_check_timeout, node: n2, state: firing}
- name: a node that fails alone fires, and stays open when the switch goes down after it
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: switch1, check_name: uplink, result: pass, ttl: 20m}
    - {type: health_check, node: n1, check_name: @name@, result: timeout, ttl: 20m}
  - at: 30s
    expect:
      alerts:
      - {alert_type: @name@, node: n1, state: firing, severity: warning}
      - {alert_type: health_check_timeout, node: n1, state: firing}
  - at: 1m
    send: {type: health_check, node: switch1, check_name: uplink, result: fail, ttl: 20m}
    expect:
      alerts: [{alert_type: @name@_switch, node: switch1, state: firing}]
  - at: 2m
    send: {type: health_check, node: n1, check_name: @name@, result: pass, ttl: 20m}
  - at: 2m20s
    expect:
      alerts:
      - {alert_type: health_check_failed, node: switch1, state: firing}
      - {alert_type: health_check_timeout, node: n1, state: resolved}
      - {alert_type: @name@, node: n1, state: resolved}
- name: nodes that respond do not fire
  timeline:
  - at: 5m
    every:
      from: 0s
      to: 5m
      step: 30s
      send:
      - {type: health_check, node: switch1, check_name: uplink, result: pass, ttl: 5m}
      - {type: health_check, node: n1, check_name: @name@, result: pass, error: null, ttl: 5m}
    expect: {alerts: [], notifications: []}
