description: @words@ above 100 warns at once and ends with the next good reading
cases:
- name: fires and resolves
  timeline:
  - at: 0s
    send: {type: metric, node: n1, name: @name@, value: 101, ttl: 1h}
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing, severity: warning, value: 101, limit: 100}]
      notifications: [{receiver: log, change: fired}, {receiver: slack, change: fired}]
  - at: 10s
    send: {type: metric, node: n1, name: @name@, value: 100, ttl: 1h}
    expect:
      alerts: [{alert_type: @name@, node: n1, state: resolved}]
- name: a value at the limit does not fire
  timeline:
  - at: 0s
    send: {type: metric, node: n1, name: @name@, value: 100, labels: null, ttl: 1h}
    expect: {alerts: [], notifications: []}
