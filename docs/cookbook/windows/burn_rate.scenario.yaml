description: the faster a service spends its error budget, the sooner and the more urgently it fires
cases:
- name: an outage after two good days is critical within minutes, and a warning until six hours after it
  series:
    rpc_requests_total{node=api-1, service=api, code=200}: 0+1000x3340
    rpc_requests_total{node=api-1, service=api, code=500}: 0x2880 200+200x19 4000x439
  timeline:
  - at: 48h4m
    expect: {alerts: []}
  - at: 48h5m
    expect: {alerts: [{alert_type: error_budget_burn, labels: {service: api}, state: firing, severity: critical}]}
  - at: 49h
    expect: {alerts: []}
  - at: 54h40m
    expect: {alerts: [{alert_type: error_budget_burn, state: resolved, severity: warning}]}
- name: a few errors just after the rule was added do not fire
  series:
    rpc_requests_total{node=api-1, service=api, code=200}: 0+1000x60
    rpc_requests_total{node=api-1, service=api, code=500}: 0 20x59
  timeline:
  - at: 1h
    expect: {alerts: []}
- name: errors that go on fire once half of the hour is known
  series:
    rpc_requests_total{node=api-1, service=api, code=200}: 0+1000x60
    rpc_requests_total{node=api-1, service=api, code=500}: 0+20x60
  timeline:
  - at: 30m
    expect: {alerts: []}
  - at: 31m
    expect: {alerts: [{alert_type: error_budget_burn, state: firing, severity: critical}]}
- name: errors within the budget do not fire
  interval: 5m
  series:
    rpc_requests_total{node=api-1, service=api, code=200}: 0+10000x100
    rpc_requests_total{node=api-1, service=api, code=500}: 0+5x100
  timeline:
  - at: 8h
    expect: {alerts: []}
