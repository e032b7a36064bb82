description: @words@ above 100 warns, and a value that varies between 80 and 100 is one alert
# Write names and types as the exporter's page has them. 5x3 is the value 5, and three more intervals of it.
cases:
- name: a value that varies is one alert
  interval: 10s
  types: {@name@: gauge}
  scraped:
    @name@{node=n1}: 101 81 105 80
  timeline:
  - at: 0s
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing, severity: warning}]
  - at: 20s
    expect: {alerts: []}
  - at: 30s
    expect:
      alerts: [{alert_type: @name@, node: n1, state: resolved}]
- name: a value between the limits does not fire
  interval: 10s
  types: {@name@: gauge}
  scraped:
    @name@{node=n1}: 99
  timeline:
  - at: 0s
    send: {type: metric, node: n9, name: @name@, value: 1, labels: null}   # a message may lack optional fields
    expect: {alerts: [], notifications: []}
