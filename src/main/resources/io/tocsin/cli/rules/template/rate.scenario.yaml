description: @words@ that grows by more than 10 a minute warns, however large it is
cases:
- name: fires while it grows and resolves when it is constant
  timeline:
  - at: 30m
    every: {from: 0s, to: 30m, step: 1m, send: {type: metric, node: n1, name: @name@, value: 100, ttl: 5m}}
    expect: {alerts: []}
  - at: 31m
    send: {type: metric, node: n1, name: @name@, value: 200, ttl: 5m}
  - at: 32m
    send: {type: metric, node: n1, name: @name@, value: 300, ttl: 5m}
  - at: 33m
    send: {type: metric, node: n1, name: @name@, value: 400, ttl: 5m}
  - at: 36m
    every: {from: 34m, to: 36m, step: 1m, send: {type: metric, node: n1, name: @name@, value: 500, ttl: 5m}}
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing, severity: warning}]
  - at: 60m
    every: {from: 37m, to: 60m, step: 1m, send: {type: metric, node: n1, name: @name@, value: 500, ttl: 5m}}
    expect:
      alerts: [{alert_type: @name@, node: n1, state: resolved}]
- name: a large value that does not grow does not fire
  timeline:
  - at: 40m
    every: {from: 0s, to: 40m, step: 1m, send: {type: metric, node: n1, name: @name@, value: 900000, labels: null, ttl: 5m}}
    expect: {alerts: [], notifications: []}
