description: @words@ must be above 100 for a minute before the alert fires
# Write names and types as the exporter's page has them. 5x3 is the value 5, and three more intervals of it.
cases:
- name: fires after a minute, whatever the value above the limit
  interval: 10s
  types: {@name@: gauge}
  scraped:
    @name@{node=n1}: 140x5 110
  timeline:
  - at: 59s
    expect: {notifications: []}
  - at: 1m
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing, severity: warning}]
- name: a spike does not fire
  interval: 10s
  types: {@name@: gauge}
  scraped:
    @name@{node=n1}: 900x4 90x55
  timeline:
  - at: 10m
    send: {type: metric, node: n9, name: @name@, value: 1, labels: null}   # a message may lack optional fields
    expect: {alerts: [], notifications: []}
