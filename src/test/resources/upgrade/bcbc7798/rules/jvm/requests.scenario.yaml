description: the share of failing requests decides the severity
cases:
- name: a fifth is a warning, which resolves
  series:
    http_server_requests_seconds_count{node=n1, uri=/pay, status=200}: 0+80x25
    http_server_requests_seconds_count{node=n1, uri=/pay, status=500}: 0+20x8 160x16
  timeline:
  - {at: 4m, expect: {alerts: []}}
  - {at: 8m, expect: {alerts: [{alert_type: jvm_http_errors, state: firing, severity: warning}]}}
  - {at: 24m, expect: {alerts: [{alert_type: jvm_http_errors, state: resolved}]}}
- name: most are critical
  series:
    http_server_requests_seconds_count{node=n1, uri=/pay, status=200}: 0+10x5
    http_server_requests_seconds_count{node=n1, uri=/pay, status=500}: 0+90x5
  timeline:
  - {at: 5m, expect: {alerts: [{alert_type: jvm_http_errors, state: firing, severity: critical}]}}
- name: a few failures at night raise nothing
  series:
    http_server_requests_seconds_count{node=n1, uri=/pay, status=200}: 0+1x15
    http_server_requests_seconds_count{node=n1, uri=/pay, status=500}: 0+1x15
  timeline:
  - {at: 15m, expect: {alerts: []}}
- name: one burst of failures in an idle application pages nobody
  series:
    http_server_requests_seconds_count{node=n1, uri=/pay, status=200}: 0+1x20
    http_server_requests_seconds_count{node=n1, uri=/pay, status=500}: 0x6 15x13
  timeline:
  - {at: 20m, expect: {alerts: []}}
