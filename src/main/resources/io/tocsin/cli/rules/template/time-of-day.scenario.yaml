description: @words@ above 100 warns by day, not while the nightly job runs
# a case begins on a Monday at 03:00
cases:
- name: a high value at night fires in the morning if it is still high
  timeline:
  - at: 2h59m
    every: {from: 0s, to: 2h59m, step: 1m, send: {type: metric, node: n1, name: @name@, value: 150, ttl: 5m}}
    expect: {alerts: [], notifications: []}
  - at: 3h1m
    every: {from: 3h, to: 3h1m, step: 1m, send: {type: metric, node: n1, name: @name@, value: 150, ttl: 5m}}
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing, severity: warning}]
- name: an alert of the day resolves when the night begins
  timeline:
  - at: 18h50m
    send: {type: metric, node: n1, name: @name@, value: 150, ttl: 1h}
  - at: 18h51m
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing}]
  - at: 19h
    expect:
      alerts: [{alert_type: @name@, node: n1, state: resolved}]
- name: at the weekend it goes to the log only
  timeline:
  - at: 142h
    send: {type: metric, node: n1, name: @name@, value: 150, ttl: 1h}
  - at: 142h1m
    expect:
      alerts: [{alert_type: @name@_weekend, node: n1, state: firing, severity: info}]
      notifications: [{receiver: log}]
- name: a value below the limit does not fire at any hour
  timeline:
  - at: 48h
    every: {from: 0s, to: 48h, step: 30m, send: {type: metric, node: n1, name: @name@, value: 100, labels: null, ttl: 1h}}
    expect: {alerts: [], notifications: []}
