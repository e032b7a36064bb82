description: the person on duty is paged for a critical alert at once
cases:
- name: the person on duty is paged at once, and nobody else
  oncall: {rotas: {oncall: {people: [ann, bob]}}}
  timeline:
  - at: 0s
    send: {type: system_alert, node: n1, alert_type: sample, severity: critical, ttl: 1h}
  - at: 1s
    expect:
      notifications: [{receiver: log}, {receiver: slack}, {receiver: pagerduty}, {receiver: ann, change: fired}]
- name: a warning does not page
  oncall: {rotas: {oncall: {people: [ann, bob]}}}
  timeline:
  - at: 0s
    send: {type: system_alert, node: n1, alert_type: sample, severity: warning, ttl: 1h}
  - at: 10m
    expect:
      notifications: [{receiver: log}, {receiver: slack}]
