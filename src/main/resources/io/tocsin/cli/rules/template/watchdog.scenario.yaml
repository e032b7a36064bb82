description: an alert is open while a heartbeat arrives, and notifies every five minutes
cases:
- name: notifies every five minutes, also after a restart, until the heartbeat stops
  timeline:
  - at: 0s
    send: {type: metric, node: n1, name: @name@, value: 1, ttl: 2m}
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing, severity: info}]
  - at: 15m
    every: {from: 1m, to: 15m, step: 1m, send: {type: metric, node: n1, name: @name@, value: 1, labels: null, ttl: 2m}}
    expect:
      alerts: []
      escalations: [{level: 1, to: [deadman]}, {level: 2, to: [deadman]}, {level: 3, to: [deadman]}]
  - at: 15m30s
    restart: true
  - at: 16m
    send: {type: metric, node: n1, name: @name@, value: 1, ttl: 10m}
  - at: 20m
    expect:
      escalations: [{level: 4, to: [deadman]}]
  - at: 40m
    expect:
      escalations: [{level: 5}]
- name: another metric does not fire
  timeline:
  - at: 1h
    every: {from: 0s, to: 1h, step: 1m, send: {type: metric, node: n1, name: another_metric, value: 1, ttl: 2m}}
    expect: {alerts: [], notifications: [], escalations: []}
