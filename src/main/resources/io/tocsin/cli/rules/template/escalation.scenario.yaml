description: a critical alert @name@ goes to the specialists after 10 minutes without acknowledgement
cases:
- name: specialists are notified after 10 minutes
  timeline:
  - at: 0s
    send: {type: system_alert, node: n1, alert_type: @name@, severity: critical, message: it is bad, ttl: 1h}
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing, severity: critical}]
  - at: 9m59s
    expect:
      escalations: [{level: 1, to: [oncall]}]
  - at: 10m
    expect:
      escalations: [{level: 2, to: [specialists]}]
- name: an acknowledged alert does not escalate
  timeline:
  - at: 0s
    send: {type: system_alert, node: n1, alert_type: @name@, severity: critical, message: null, ttl: 1h}
  - at: 1m
    ack: {alert_type: @name@, by: ann, message: on it}
  - at: 30m
    expect: {escalations: []}
