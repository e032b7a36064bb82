description: @words@ that will reach 1000 within two hours warns before it does
# Write names and types as the exporter's page has them. 5x3 is the value 5, and three more intervals of it.
cases:
- name: fires while it grows and resolves when it is constant
  interval: 10s
  types: {@name@: gauge}
  scraped:
    @name@{node=n1}: 600x96 620x5 640x5 660x5 680x95
  timeline:
  - at: 16m
    expect: {alerts: []}
  - at: 20m
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing, severity: warning}]
  - at: 35m
    expect:
      alerts: [{alert_type: @name@, node: n1, state: resolved}]
- name: a constant value does not fire, however near the limit
  interval: 10s
  types: {@name@: gauge}
  scraped:
    @name@{node=n1}: 990x240
  timeline:
  - at: 40m
    send: {type: metric, node: n9, name: @name@, value: 1, labels: null}   # a message may lack optional fields
    expect: {alerts: [], notifications: []}
