description: a backend without servers pages unless it is meant to be idle, and stands for its servers
cases:
- name: the server of another backend is still notified
  series:
    haproxy_backend_status{node=n1, proxy=shop, state=DOWN}: 0 1x5
    haproxy_server_status{node=n1, proxy=shop, server=a, state=DOWN}: 0 1x5
    haproxy_server_status{node=n1, proxy=blog, server=b, state=DOWN}: 0 1x5
  timeline:
  - {at: 30s, expect: {alerts: []}}
  - at: 5m
    expect:
      alerts:
      - {alert_type: haproxy_backend_down, not_told: null}
      - {alert_type: haproxy_server_down, labels: {proxy: shop}, suppression: {kind: consequence}}
      - {alert_type: haproxy_server_down, labels: {proxy: blog}, not_told: null}
- name: haproxy_backend_down is critical while haproxy_backend_status is 1
  series:
    haproxy_backend_status{node=n1, proxy=shop, state=DOWN}: 0x2 1x2 0x2
  timeline:
  - {at: 2m, expect: {alerts: []}}
  - {at: 5m, expect: {alerts: [{alert_type: haproxy_backend_down, state: firing, severity: critical}]}}
  - {at: 8m, expect: {alerts: [{alert_type: haproxy_backend_down, state: resolved}]}}
- name: a backend that only asks Sentinels for the primary raises nothing
  series:
    haproxy_backend_status{node=n1, proxy=check_if_redis_is_master_1, state=DOWN}: 1x5
  timeline:
  - {at: 5m, expect: {alerts: []}}
- name: a backend in maintenance pages with the first failing client, and until it is back
  series:
    haproxy_backend_status{node=n1, proxy=green, state=DOWN}: 1x15 0x2
    haproxy_backend_agg_server_status{node=n1, proxy=green, state=DOWN}: 0x18
    haproxy_backend_connection_errors_total{node=n1, proxy=green}: 0x5 1x12
  timeline:
  - {at: 5m, expect: {alerts: []}}
  - at: 7m
    expect:
      alerts:
      - alert_type: haproxy_backend_down
        state: firing
        severity: critical
        message: "the backend green has no server left: all its servers are in maintenance"
  - {at: 15m, expect: {alerts: []}}
  - {at: 18m, expect: {alerts: [{alert_type: haproxy_backend_down, state: resolved}]}}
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
