description: a service fires when more than 5 % of its requests of the last five minutes fail
cases:
- name: one of two pods fails for ten minutes, and then restarts
  series:
    http_requests_total{node=api-1, service=api, code=200}: 0+600x30
    http_requests_total{node=api-2, service=api, code=200}: 0+600x10 6400+400x9 600+600x9
    http_requests_total{node=api-2, service=api, code=500}: 0x10 200+200x9 0x9
    http_requests_total{node=web-1, service=web, code=200}: 0+600x30
  timeline:
  - at: 13m
    expect: {notifications: []}
  - at: 14m
    expect: {alerts: [{alert_type: error_ratio, labels: {service: api}, state: firing, severity: critical}]}
  - at: 23m
    expect: {alerts: []}
  - at: 24m
    expect: {alerts: [{alert_type: error_ratio, state: resolved}]}
- name: a few failures among a few requests do not fire
  series:
    http_requests_total{node=api-1, service=api, code=200}: 0+5x20
    http_requests_total{node=api-1, service=api, code=500}: 0+5x20
  timeline:
  - at: 20m
    expect: {alerts: []}
