description: each row is quiet while its value is good, fires after its hold, and resolves with the repair
cases:
- name: haproxy_connections is a warning while haproxy_connections_percent is 90
  series:
    haproxy_connections_percent{node=n1}: 60x6 90x6 60x2
  timeline:
  - {at: 6m, expect: {alerts: []}}
  - {at: 13m, expect: {alerts: [{alert_type: haproxy_connections, state: firing, severity: warning}]}}
  - {at: 16m, expect: {alerts: [{alert_type: haproxy_connections, state: resolved}]}}
- name: a tenth of errors warns, and a half pages
  series:
    haproxy_backend_errors_percent{node=n1, proxy=shop}: 10x12 50x7 0x9
  timeline:
  - {at: 7m, expect: {alerts: []}}
  - {at: 12m, expect: {alerts: [{alert_type: haproxy_http_errors, state: firing, severity: warning}]}}
  - {at: 20m, expect: {alerts: [{alert_type: haproxy_http_errors, state: firing, severity: critical}]}}
  - {at: 30m, expect: {alerts: [{alert_type: haproxy_http_errors, state: resolved}]}}
- name: a deployment in which all requests fail for a minute and a half raises nothing
  interval: 15s
  series:
    haproxy_backend_errors_percent{node=n1, proxy=shop}: 0x24 100x5 0x40
  timeline:
  - {at: 17m, expect: {alerts: []}}
- name: a frontend at its own maxconn warns
  series:
    haproxy_frontend_connections_percent{node=n1, proxy=web}: 90x4 100x4 60x2
  timeline:
  - {at: 7m, expect: {alerts: []}}
  - {at: 9m, expect: {alerts: [{alert_type: haproxy_connections, state: firing, severity: warning}]}}
  - {at: 12m, expect: {alerts: [{alert_type: haproxy_connections, state: resolved}]}}
- name: it pages if it stays there
  series:
    haproxy_frontend_connections_percent{node=n1, proxy=web}: 100x12
  timeline:
  - {at: 9m, expect: {alerts: [{alert_type: haproxy_connections, state: firing, severity: warning}]}}
  - {at: 11m, expect: {alerts: [{alert_type: haproxy_connections, state: firing, severity: critical}]}}
- name: a long queue warns
  series:
    haproxy_backend_current_queue{node=n1, proxy=shop}: 3x6 40x6 0x2
  timeline:
  - {at: 11m, expect: {alerts: []}}
  - {at: 13m, expect: {alerts: [{alert_type: haproxy_queue, state: firing, severity: warning}]}}
  - {at: 16m, expect: {alerts: [{alert_type: haproxy_queue, state: resolved}]}}
- name: a server that goes down for the fifth time warns
  series:
    haproxy_server_check_up_down_total{node=n1, proxy=shop, server=a}: 0+1x5 5x22
  timeline:
  - {at: 4m, expect: {alerts: []}}
  - {at: 6m, expect: {alerts: [{alert_type: haproxy_server_flapping, state: firing, severity: warning}]}}
  - {at: 28m, expect: {alerts: [{alert_type: haproxy_server_flapping, state: resolved}]}}
- name: errors have left the period before the wait after their cause is over
  interval: 15s
  series:
    redis_up{node=n1}: 1x8 0x32 1x24
    haproxy_backend_errors_percent{node=n1, proxy=shop}: 0x9 100x33 0x22
  timeline:
  - {at: 10m, expect: {alerts: [{alert_type: redis_down, state: firing}, {alert_type: haproxy_http_errors, state: firing}]}}
  - {at: 13m15s, expect: {alerts: [{alert_type: redis_down, state: resolved}, {alert_type: haproxy_http_errors, state: resolved}]}}
- name: repaired errors neither escalate nor fall while their window drains
  interval: 15s
  series:
    haproxy_backend_errors_percent{node=n1, proxy=shop}: 0x11 100x35 0x20
  timeline:
  - {at: 12m, expect: {alerts: [{alert_type: haproxy_http_errors, state: firing, severity: critical, level: 0}]}}
  - {at: 13m45s, expect: {alerts: [], notifications: []}}
  - {at: 15m, expect: {alerts: [{alert_type: haproxy_http_errors, state: resolved, severity: critical, level: 0}]}}
- name: errors that pause in every third reading page and escalate
  interval: 15s
  series:
    haproxy_backend_errors_percent{node=n1, proxy=shop}: 0x11 100 100 0 100 100 0 100 100 0 100 100 0 100 100 0 100 100 0 100 100 0 100 100 0 100 100 0 100 100 0 100 100 0 100 100 0 100 100 0 100 100 0 100 100 0 100 100 0
  timeline:
  - {at: 8m30s, expect: {alerts: [{alert_type: haproxy_http_errors, state: firing, severity: critical, level: 0}]}}
  - {at: 14m, expect: {delivered: [{receiver: log, change: escalated}, {receiver: slack, change: escalated}]}}
- name: a reminder that falls due in a pause comes with the next burst
  oncall:
    people: {ann: {phone: "+15555550100", ways: [sms every 2m]}}
    rotas: {oncall: {people: [ann], every: 7d, handover: "09:00", from: 2026-01-01}}
  interval: 15s
  series:
    haproxy_backend_errors_percent{node=n1, proxy=shop}: 0x11 100 100 0 0 100 100 0 0 100 100 0 0 100 100 0 0 100 100 0 0 100 100 0 0 100 100 0 0 100 100 0 0 100 100 0 0
  timeline:
  - {at: 9m, expect: {alerts: [{alert_type: haproxy_http_errors, state: firing, severity: critical}]}}
  - {at: 11m, expect: {delivered: [{receiver: ann/sms}]}}
