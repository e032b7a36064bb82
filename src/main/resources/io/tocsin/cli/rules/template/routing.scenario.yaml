description: alerts @name@ go to Slack at any severity, others of severity info do not
cases:
- name: info goes to Slack too, and so does its end
  timeline:
  - at: 0s
    send: {type: system_alert, node: n1, alert_type: @name@, severity: info, message: worth knowing, ttl: 1h}
    expect:
      notifications: [{receiver: log, change: fired}, {receiver: slack, change: fired}]
- name: info alerts of another type are not sent
  timeline:
  - at: 0s
    send: {type: system_alert, node: n1, alert_type: another_type, severity: info, context: null, ttl: 1h}
    expect:
      notifications: [{receiver: log, change: fired}]
