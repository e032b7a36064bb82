description: the operation @name@ warns when its p95 is above 200 ms
# Write names and types as the exporter's page has them. 5x3 is the value 5, and three more intervals of it.
cases:
- name: warns after a minute and resolves when it is fast
  interval: 10s
  types: {@name@_seconds: histogram}
  scraped:
    @name@_seconds_bucket{node=n1, le=0.1}: 0x7 100+100x6
    @name@_seconds_bucket{node=n1, le=0.25}: 0+100x14
    @name@_seconds_bucket{node=n1, le=+Inf}: 0+100x14
  timeline:
  - at: 1m10s
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing, severity: warning}]
  - at: 2m20s
    expect:
      alerts: [{alert_type: @name@, node: n1, state: resolved}]
- name: few samples and other operations do not fire
  interval: 10s
  types: {@name@_seconds: histogram, another_seconds: histogram}
  scraped:
    @name@_seconds_bucket{node=n1, le=0.1}: 0x30
    @name@_seconds_bucket{node=n1, le=0.25}: 0+3x30
    @name@_seconds_bucket{node=n1, le=+Inf}: 0+3x30
    another_seconds_bucket{node=n1, le=0.1}: 0x30
    another_seconds_bucket{node=n1, le=0.25}: 0+100x30
    another_seconds_bucket{node=n1, le=+Inf}: 0+100x30
  timeline:
  - at: 5m
    send: {type: latency, node: n9, operation: @name@, percentile: p95, latency_ms: 50, sample_count: null}   # a message may lack optional fields
    expect: {alerts: [], notifications: []}
