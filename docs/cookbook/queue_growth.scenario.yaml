description: queue growth that grows by more than 10 a minute warns, however large it is
# Write names and types as the exporter's page has them. 5x3 is the value 5, and three more intervals of it.
cases:
- name: fires while it grows and resolves when it is constant
  interval: 1m
  types: {queue_growth: gauge}
  scraped:
    queue_growth{node=n1}: 100x30 200 300 400 500x26
  timeline:
  - at: 30m
    expect: {alerts: []}
  - at: 36m
    expect:
      alerts: [{alert_type: queue_growth, node: n1, state: firing, severity: warning}]
  - at: 60m
    expect:
      alerts: [{alert_type: queue_growth, node: n1, state: resolved}]
- name: a large value that does not grow does not fire
  interval: 1m
  types: {queue_growth: gauge}
  scraped:
    queue_growth{node=n1}: 900000x40
  timeline:
  - at: 40m
    send: {type: metric, node: n9, name: queue_growth, value: 1, labels: null}   # a message may lack optional fields
    expect: {alerts: [], notifications: []}
