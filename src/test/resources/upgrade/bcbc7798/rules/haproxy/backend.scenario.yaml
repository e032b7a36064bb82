description: a backend without servers stands for its servers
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
