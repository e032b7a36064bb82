# expect: 3:20: receivers.ops.alerts: set either alerts or routed_like, not both
receivers:
  ops: {type: log, alerts: critical, routed_like: slack}
