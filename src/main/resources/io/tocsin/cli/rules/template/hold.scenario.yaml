description: @words@ must be above 100 for a minute before the alert fires
cases:
- name: fires after a minute, whatever the value above the limit
  timeline:
  - at: 59s
    every: {from: 0s, to: 50s, step: 10s, send: {type: metric, node: n1, name: @name@, value: 140, ttl: 1h}}
    expect: {notifications: []}
  - at: 1m
    send: {type: metric, node: n1, name: @name@, value: 110, ttl: 1h}
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing, severity: warning}]
- name: a spike does not fire
  timeline:
  - at: 0s
    send: {type: metric, node: n1, name: @name@, value: 900, labels: null, ttl: 1h}
  - at: 50s
    send: {type: metric, node: n1, name: @name@, value: 90, ttl: 1h}
  - at: 10m
    expect: {alerts: [], notifications: []}
