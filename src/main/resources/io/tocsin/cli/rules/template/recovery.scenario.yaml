description: the action recover-@name@ is tried twice while an alert @name@ is firing
cases:
- name: it is tried after 30 seconds and once more after 10 minutes
  timeline:
  - at: 0s
    send: {type: system_alert, node: n1, alert_type: @name@, severity: warning, message: it is bad, ttl: 1h}
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing}]
  - at: 29s
    expect: {recoveries: []}
  - at: 30s
    expect:
      recoveries: [{action: recover-@name@, node: n1}]
  - at: 11m
    expect:
      recoveries: [{action: recover-@name@, node: n1, attempt: 2}]
  - at: 50m
    expect: {recoveries: []}
- name: no action for an acknowledged alert
  timeline:
  - at: 0s
    send: {type: system_alert, node: n1, alert_type: @name@, severity: warning, message: null, ttl: 1h}
  - at: 10s
    ack: {alert_type: @name@, by: ann, message: on it}
  - at: 30m
    expect: {recoveries: []}
