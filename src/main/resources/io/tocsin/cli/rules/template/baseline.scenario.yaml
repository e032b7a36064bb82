description: @words@ at 1.5 times its mean of the last hour warns until it is back near it
# Write names and types as the exporter's page has them. 5x3 is the value 5, and three more intervals of it.
cases:
- name: fires for a jump and resolves when the value is back
  interval: 10s
  types: {@name@: gauge}
  scraped:
    @name@{node=n1}: 100x120 300x29 100x89
  timeline:
  - at: 20m
    expect: {alerts: []}
  - at: 25m
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing, severity: warning}]
  - at: 40m
    expect:
      alerts: [{alert_type: @name@, node: n1, state: resolved}]
- name: a small change and a new source do not fire
  interval: 10s
  types: {@name@: gauge}
  scraped:
    @name@{node=n1}: 100x120 140x59
    @name@{node=n2}: _x121 900x59
  timeline:
  - at: 30m
    send: {type: metric, node: n9, name: @name@, value: 1, labels: null}   # a message may lack optional fields
    expect: {alerts: [], notifications: []}
