# expect: 6:37: unknown key "who"; allowed here: alert_type, node, subject, by, message, for, matchers, via, state, severity, escalation_level, level, value, limit, limit_type, stale, …
cases:
- name: a case
  timeline:
  - at: 0s
    ack: {alert_type: memory_usage, who: ann}
