description: each row is quiet while its value is good, fires after its hold, and resolves with the repair
cases:
- name: haproxy_backend_down is critical while haproxy_backend_status is 1
  series:
    haproxy_backend_status{node=n1, proxy=shop, state=DOWN}: 0x2 1x2 0x2
  timeline:
  - {at: 2m, expect: {alerts: []}}
  - {at: 5m, expect: {alerts: [{alert_type: haproxy_backend_down, state: firing, severity: critical}]}}
  - {at: 8m, expect: {alerts: [{alert_type: haproxy_backend_down, state: resolved}]}}
- name: haproxy_server_down is a warning while haproxy_server_status is 1
  series:
    haproxy_server_status{node=n1, proxy=shop, server=web-1, state=DOWN}: 0x4 1x4 0x2
  timeline:
  - {at: 4m, expect: {alerts: []}}
  - {at: 9m, expect: {alerts: [{alert_type: haproxy_server_down, state: firing, severity: warning}]}}
  - {at: 12m, expect: {alerts: [{alert_type: haproxy_server_down, state: resolved}]}}
- name: haproxy_connections is a warning while haproxy_connections_percent is 90
  series:
    haproxy_connections_percent{node=n1}: 60x6 90x6 60x2
  timeline:
  - {at: 6m, expect: {alerts: []}}
  - {at: 13m, expect: {alerts: [{alert_type: haproxy_connections, state: firing, severity: warning}]}}
  - {at: 16m, expect: {alerts: [{alert_type: haproxy_connections, state: resolved}]}}
- name: the separate exporter reports a backend without servers, and then a dead HAProxy
  series:
    haproxy_backend_up{node=n1, backend=shop}: 1x2 0x2 1x8
    haproxy_up{node=n1}: 1x8 0x2 1x2
  timeline:
  - {at: 2m, expect: {alerts: []}}
  - {at: 5m, expect: {alerts: [{alert_type: haproxy_backend_down, severity: critical, message: the backend shop has no server left}]}}
  - {at: 8m, expect: {alerts: [{alert_type: haproxy_backend_down, state: resolved}]}}
  - {at: 11m, expect: {alerts: [{alert_type: haproxy_down, state: firing, severity: critical}]}}
  - {at: 14m, expect: {alerts: [{alert_type: haproxy_down, state: resolved}]}}
