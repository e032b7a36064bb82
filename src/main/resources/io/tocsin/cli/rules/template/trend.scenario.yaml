description: @words@ that will reach 1000 within two hours warns before it does
cases:
- name: fires while it grows and resolves when it is constant
  timeline:
  - at: 16m
    every: {from: 0s, to: 16m, step: 10s, send: {type: metric, node: n1, name: @name@, value: 600, ttl: 5m}}
    expect: {alerts: []}
  - at: 17m
    every: {from: 16m10s, to: 17m, step: 10s, send: {type: metric, node: n1, name: @name@, value: 620, ttl: 5m}}
  - at: 18m
    every: {from: 17m10s, to: 18m, step: 10s, send: {type: metric, node: n1, name: @name@, value: 640, ttl: 5m}}
  - at: 19m
    every: {from: 18m10s, to: 19m, step: 10s, send: {type: metric, node: n1, name: @name@, value: 660, ttl: 5m}}
  - at: 20m
    every: {from: 19m10s, to: 20m, step: 10s, send: {type: metric, node: n1, name: @name@, value: 680, ttl: 5m}}
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing, severity: warning}]
  - at: 35m
    every: {from: 20m10s, to: 35m, step: 10s, send: {type: metric, node: n1, name: @name@, value: 680, ttl: 5m}}
    expect:
      alerts: [{alert_type: @name@, node: n1, state: resolved}]
- name: a constant value does not fire, however near the limit
  timeline:
  - at: 40m
    every: {from: 0s, to: 40m, step: 10s, send: {type: metric, node: n1, name: @name@, value: 990, labels: null, ttl: 5m}}
    expect: {alerts: [], notifications: []}
