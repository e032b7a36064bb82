description: @words@ above 100 warns once and resolves after five quiet minutes
cases:
- name: a value that returns within the quiet time is the same alert
  timeline:
  - at: 0s
    send: {type: metric, node: n1, name: @name@, value: 120, ttl: 1h}
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing}]
      notifications: [{receiver: log, change: fired}, {receiver: slack, change: fired}]
  - at: 1m
    send: {type: metric, node: n1, name: @name@, value: 50, ttl: 1h}
  - at: 5m
    send: {type: metric, node: n1, name: @name@, value: 130, ttl: 1h}
    expect: {alerts: [], notifications: []}
  - at: 6m
    send: {type: metric, node: n1, name: @name@, value: 50, ttl: 1h}
  - at: 10m59s
    expect: {alerts: [], notifications: []}
  - at: 11m
    expect:
      alerts: [{alert_type: @name@, node: n1, state: resolved}]
      notifications: [{receiver: log, change: resolved}, {receiver: slack, change: resolved}]
- name: a value below the limit does not fire
  timeline:
  - at: 0s
    send: {type: metric, node: n1, name: @name@, value: 100, labels: null, ttl: 1h}
    expect: {alerts: [], notifications: []}
