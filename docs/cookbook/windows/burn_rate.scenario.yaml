description: the faster a service spends its error budget, the sooner and the more urgently it fires
cases:
- name: an outage after a good day is critical within minutes, and a warning until six hours after it
  series:
    rpc_requests_total{node=api-1, service=api, code=200}: 0+1000x1900
    rpc_requests_total{node=api-1, service=api, code=500}: 0x1440 200+200x19 4000x439
  timeline:
  - at: 24h4m
    expect: {alerts: []}
  - at: 24h5m
    expect: {alerts: [{alert_type: error_budget_burn, labels: {service: api}, state: firing, severity: critical}]}
  - at: 25h
    expect: {alerts: []}
  - at: 30h40m
    expect: {alerts: [{alert_type: error_budget_burn, state: resolved, severity: warning}]}
- name: errors within the budget do not fire
  interval: 5m
  series:
    rpc_requests_total{node=api-1, service=api, code=200}: 0+10000x100
    rpc_requests_total{node=api-1, service=api, code=500}: 0+5x100
  timeline:
  - at: 8h
    expect: {alerts: []}
