description: @words@ above 100 on three nodes at the same time is critical
# Write names and types as the exporter's page has them. 5x3 is the value 5, and three more intervals of it.
cases:
- name: three of four nodes fire
  interval: 10s
  types: {@name@: gauge}
  scraped:
    @name@{node=n1}: 150x9
    @name@{node=n2}: 150x5 20x3
    @name@{node=n3}: 150x9
    @name@{node=n4}: 10x9
  timeline:
  - at: 30s
    expect:
      alerts: [{alert_type: @name@, state: firing, severity: critical}]
  - at: 1m30s
    expect:
      alerts: [{alert_type: @name@, state: resolved}]
- name: two nodes do not fire
  interval: 10s
  types: {@name@: gauge}
  scraped:
    @name@{node=n1}: 150x30
    @name@{node=n2}: 150x30
    @name@{node=n3}: 100x30
  timeline:
  - at: 5m
    send: {type: metric, node: n9, name: @name@, value: 1, labels: null}   # a message may lack optional fields
    expect: {alerts: [], notifications: []}
