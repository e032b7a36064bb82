cases:
- name: one is long dark, then another has errors and recovers
  series:
    requests_total{node=eu1, region=eu}: 0+100x120
    errors_total{node=eu1, region=eu}: 0x60 30+30x19 600x39
    requests_total{node=us1, region=us}: 0+100x10
    errors_total{node=us1, region=us}: 0x10
    requests_total{node=ap1, region=ap}: 0+100x120
  timeline:
  - {at: 60m, expect: {alerts: [{alert_type: node_silent, node: us1}]}}
  - {at: 66m, expect: {alerts: [{alert_type: regions_failing, state: firing}]}}
  - {at: 80m, expect: {alerts: []}}
  - {at: 95m, expect: {alerts: [{alert_type: regions_failing, state: resolved}]}}
