description: @words@ above 100 warns at once and ends with the next good reading
# Write names and types as the exporter's page has them. 5x3 is the value 5, and three more intervals of it.
cases:
- name: fires and resolves
  interval: 10s
  types: {@name@: gauge}
  scraped:
    @name@{node=n1}: 101 100
  timeline:
  - at: 0s
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing, severity: warning, value: 101, limit: 100}]
      notifications: [{receiver: log, change: fired}, {receiver: slack, change: fired}]
  - at: 10s
    expect:
      alerts: [{alert_type: @name@, node: n1, state: resolved}]
- name: a value at the limit does not fire
  interval: 10s
  types: {@name@: gauge}
  scraped:
    @name@{node=n1}: 100
  timeline:
  - at: 0s
    send: {type: metric, node: n9, name: @name@, value: 1, labels: null}   # a message may lack optional fields
    expect: {alerts: [], notifications: []}
