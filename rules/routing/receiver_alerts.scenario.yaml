description: each receiver gets what its key alerts asks for
cases:
- name: a critical alert goes to both kinds of receiver
  receivers: {pager: {alerts: critical}, chat: {alerts: critical_and_warnings}}
  timeline:
  - at: 0s
    send: {type: system_alert, node: n1, alert_type: sample, severity: critical, ttl: 1h}
  - at: 1s
    expect:
      notifications: [{receiver: log}, {receiver: slack}, {receiver: pagerduty}, {receiver: pager}, {receiver: chat}]
- name: a warning does not reach the pager
  receivers: {pager: {alerts: critical}, chat: {alerts: critical_and_warnings}}
  timeline:
  - at: 0s
    send: {type: system_alert, node: n1, alert_type: sample, severity: warning, ttl: 1h}
  - at: 10m
    expect:
      notifications: [{receiver: log}, {receiver: slack}, {receiver: chat}]
- name: information reaches neither
  receivers: {pager: {alerts: critical}, chat: {alerts: critical_and_warnings}}
  timeline:
  - at: 0s
    send: {type: system_alert, node: n1, alert_type: sample, severity: info, ttl: 1h}
  - at: 10m
    expect:
      notifications: [{receiver: log}]
