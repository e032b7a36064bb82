description: @words@ at 1.5 times its mean of the last hour warns until it is back near it
cases:
- name: fires for a jump and resolves when the value is back
  timeline:
  - at: 20m
    every: {from: 0s, to: 20m, step: 10s, send: {type: metric, node: n1, name: @name@, value: 100, ttl: 5m}}
    expect: {alerts: []}
  - at: 25m
    every: {from: 20m10s, to: 25m, step: 10s, send: {type: metric, node: n1, name: @name@, value: 300, ttl: 5m}}
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing, severity: warning}]
  - at: 40m
    every: {from: 25m10s, to: 40m, step: 10s, send: {type: metric, node: n1, name: @name@, value: 100, ttl: 5m}}
    expect:
      alerts: [{alert_type: @name@, node: n1, state: resolved}]
- name: a small change and a new source do not fire
  timeline:
  - at: 20m
    every: {from: 0s, to: 20m, step: 10s, send: {type: metric, node: n1, name: @name@, value: 100, ttl: 5m}}
  - at: 30m
    every:
      from: 20m10s
      to: 30m
      step: 10s
      send:
      - {type: metric, node: n1, name: @name@, value: 140, ttl: 5m}
      - {type: metric, node: n2, name: @name@, value: 900, labels: null, ttl: 5m}
    expect: {alerts: [], notifications: []}
