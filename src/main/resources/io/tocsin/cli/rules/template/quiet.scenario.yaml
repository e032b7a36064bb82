description: @words@ above 100 warns once and resolves after five quiet minutes
# Write names and types as the exporter's page has them. 5x3 is the value 5, and three more intervals of it.
cases:
- name: a value that returns within the quiet time is the same alert
  interval: 1m
  types: {@name@: gauge}
  scraped:
    @name@{node=n1}: 120 50x3 130 50x5
  timeline:
  - at: 0s
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing, severity: warning}]
      notifications: [{receiver: log, change: fired}, {receiver: slack, change: fired}]
  - at: 5m
    expect: {alerts: [], notifications: []}
  - at: 10m59s
    expect: {alerts: [], notifications: []}
  - at: 11m
    expect:
      alerts: [{alert_type: @name@, node: n1, state: resolved}]
      notifications: [{receiver: log, change: resolved}, {receiver: slack, change: resolved}]
- name: a value below the limit does not fire
  interval: 1m
  types: {@name@: gauge}
  scraped:
    @name@{node=n1}: 100
  timeline:
  - at: 0s
    send: {type: metric, node: n9, name: @name@, value: 1, labels: null}   # a message may lack optional fields
    expect: {alerts: [], notifications: []}
