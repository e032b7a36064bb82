description: a service misses its objective when more than 1 % of its requests take longer than 500 ms
cases:
- name: 4 % of slow requests fire after eight minutes, and resolve when most of them have left the half hour
  series:
    http_request_duration_seconds_count{node=api-1, service=api}: 0+100x120
    http_request_duration_seconds_bucket{node=api-1, service=api, le=0.5}: 0+100x40 4096+96x19 6020+100x59
  timeline:
  - at: 47m
    expect: {alerts: []}
  - at: 48m
    expect: {alerts: [{alert_type: latency_objective, labels: {service: api}, state: firing}]}
  - at: 82m
    expect: {alerts: []}
  - at: 83m
    expect: {alerts: [{alert_type: latency_objective, state: resolved}]}
- name: a service within its objective does not fire, also if its bucket is kept only later
  series:
    http_request_duration_seconds_count{node=api-1, service=api}: 0+1000x90
    http_request_duration_seconds_bucket{node=api-1, service=api, le=0.5}: _x20 19900+995x70
  timeline:
  - at: 90m
    expect: {alerts: []}
