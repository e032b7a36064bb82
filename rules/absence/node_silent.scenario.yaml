description: a silent node is a warning; a configured one is critical after 5 minutes
cases:
- name: fires when every series is past its ttl and resolves with the first reading
  timeline:
  - at: 0s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
  - at: 59s
    expect: {alerts: []}
  - at: 61s
    expect:
      alerts: [{alert_type: node_silent, node: n1, subject: n1, state: firing, severity: warning}]
      notifications: [{receiver: log}, {receiver: slack}]
  - at: 10m
    expect: {alerts: []}
  - at: 10m10s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
  - at: 10m26s
    expect:
      alerts: [{alert_type: node_silent, node: n1, state: resolved}]
- name: a node of the topology becomes critical after 5 minutes
  clusters: {default: {nodes: [n1, n2, n3], quorum: 2}}
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
    - {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 5, ttl: 1h}
    - {type: resource_usage, node: n3, resource_type: cpu, usage_percent: 5, ttl: 1h}
  - at: 61s
    expect:
      alerts: [{alert_type: node_silent, node: n1, state: firing, severity: warning}]
      notifications: [{receiver: log}, {receiver: slack}]
  - at: 6m1s
    expect:
      notifications: [{receiver: log}, {receiver: slack}, {receiver: pagerduty}]
- name: a node whose clock is set back by an hour is not silent
  timeline:
  - at: 0s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, timestamp: "2026-01-05T02:59:59.9Z"}
  - at: 50s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, timestamp: "2026-01-05T02:00:50Z"}
  - at: 1m40s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, timestamp: "2026-01-05T02:01:40Z"}
  - at: 2m30s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, timestamp: "2026-01-05T02:02:30Z"}
    expect:
      alerts: [{alert_type: node_clock, node: n1, state: firing, severity: warning}]
- name: a Prometheus whose heartbeat stops is named, also if it had no alert
  timeline:
  - at: 0s
    send: {type: health_check, node: "prometheus-1:9090", check_name: Watchdog, result: pass, ttl: 5m}
  - at: 2m
    send: {type: health_check, node: "prometheus-1:9090", check_name: Watchdog, result: pass, ttl: 5m}
    expect: {alerts: [], notifications: []}
  - at: 7m1s
    expect:
      alerts: [{alert_type: node_silent, node: "prometheus-1:9090", state: firing, severity: warning}]
      notifications: [{receiver: log}, {receiver: slack}]
- name: a Prometheus that was restarted and has no alert any more is not silent
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: "prometheus-1:9090", check_name: Watchdog, result: pass, ttl: 5m}
    - {type: system_alert, node: n1, alert_type: HighCpu, severity: warning, repeated_by: "prometheus-1:9090", ttl: 4m}
  - at: 1s
    expect:
      alerts: [{alert_type: HighCpu, node: n1, state: firing}]
      notifications: [{receiver: log}, {receiver: slack}]
  - at: 3m
    send: {type: health_check, node: "prometheus-1:9090", check_name: Watchdog, result: pass, ttl: 5m}
  - at: 7m
    send: {type: health_check, node: "prometheus-1:9090", check_name: Watchdog, result: pass, ttl: 5m}
  - at: 11m
    expect: {alerts: [], notifications: []}
- name: a restart keeps the alert open and repeats no notification
  timeline:
  - at: 0s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
  - at: 61s
    expect:
      alerts: [{alert_type: node_silent, node: n1, state: firing}]
  - at: 2m
    restart: true
  - at: 14m
    expect: {alerts: [], notifications: []}
  - at: 14m10s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
  - at: 14m26s
    expect:
      alerts: [{alert_type: node_silent, node: n1, state: resolved}]
- name: an alert without readings for a day is closed with that reason
  timeline:
  - at: 0s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
  - at: 61s
    expect:
      alerts: [{alert_type: node_silent, node: n1, state: firing}]
  - at: 23h59m
    expect: {alerts: []}
  - at: 24h2m
    expect:
      alerts: [{alert_type: node_silent, node: n1, state: resolved, resolved_because: "no news since stale_after; the last known state is unknown now"}]
  - at: 48h
    expect: {alerts: [], notifications: []}
- name: an alert resolved by hand stays closed through a restart until the node reports
  clusters: {default: {nodes: [n1, n2], quorum: 1}}
  timeline:
  - at: 0s
    send: {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 5, ttl: 12h}
  - at: 6m
    expect:
      alerts: [{alert_type: node_silent, node: n1, state: firing, severity: critical}]
  - at: 7m
    resolve: {alert_type: node_silent, node: n1, by: ann}
    expect:
      alerts: [{alert_type: node_silent, node: n1, state: resolved, resolved_by: ann}]
  - at: 8m
    restart: true
  - at: 8m10s
    send: {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 5, ttl: 12h}
  - at: 3h
    expect: {alerts: [], notifications: []}
  - at: 3h1m
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
  - at: 3h2m30s
    expect:
      alerts: [{alert_type: node_silent, node: n1, state: firing, severity: warning}]
- name: a node with one fresh series does not fire
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, labels: null}
    - {type: component_health, node: n1, component: store, status: healthy, ttl: 1h}
  - at: 50m
    expect: {alerts: [], notifications: []}
- name: a node whose exporter is gone still answers, so the quorum does not lack it
  clusters: {default: {nodes: [n1, n2, n3], quorum: 3}}
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
    - {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 5, ttl: 1h}
    - {type: resource_usage, node: n3, resource_type: cpu, usage_percent: 5, ttl: 1h}
  - at: 15s
    send: {type: health_check, node: n1, check_name: node, result: fail, error: "http://n1:9100/metrics: the connection was refused", details: {observer: t1, node_connection: refused}, ttl: 1h}
  - at: 61s
    expect:
      alerts: [{alert_type: node_silent, node: n1, state: firing, severity: warning, message: "n1 answers, but nothing was heard from it since 03:00 UTC, does its exporter run?"}]
      notifications: [{receiver: log}, {receiver: slack}]
  - at: 6m1s
    expect:
      alerts: [{alert_type: node_silent, node: n1, severity: critical, message: "n1 answers, but nothing was heard from it since 03:00 UTC: http://n1:9100/metrics: the connection was refused"}]
      notifications: [{receiver: log}, {receiver: slack}, {receiver: pagerduty}]
  - at: 7m
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, ttl: 1h}
    - {type: health_check, node: n1, check_name: node, result: pass, details: {observer: t1}, ttl: 1h}
  - at: 7m16s
    expect:
      alerts: [{alert_type: node_silent, node: n1, state: resolved}]
- name: exporters that restart at once raise no alert
  clusters: {default: {nodes: [n1, n2], quorum: 2}}
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
    - {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 5}
  - at: 15s
    send:
    - {type: health_check, node: n1, check_name: node, result: fail, details: {observer: t1, node_connection: refused}}
    - {type: health_check, node: n2, check_name: node, result: fail, details: {observer: t1, node_connection: refused}}
  - at: 45s
    send:
    - {type: health_check, node: n1, check_name: node, result: pass, details: {observer: t1}, ttl: 1h}
    - {type: health_check, node: n2, check_name: node, result: pass, details: {observer: t1}, ttl: 1h}
  - at: 10m
    expect: {alerts: [], notifications: []}
- name: an exporter behind a proxy that returns 502 shows nothing of its node
  timeline:
  - at: 0s
    send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
  - at: 15s
    send: {type: health_check, node: n1, check_name: node, result: fail, error: "returned status 502", details: {observer: t1, node_connection: unknown}, ttl: 1h}
  - at: 61s
    expect:
      alerts: [{alert_type: node_silent, node: n1, state: firing, message: "n1 has not reported since 2026-01-05T03:00:00Z"}]
      notifications: [{receiver: log}, {receiver: slack}]
- name: a configured node that has never reported says so
  clusters: {default: {nodes: [n1, n2, n3], quorum: 2}}
  timeline:
  - at: 0s
    send: [{type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5, ttl: 1h}, {type: resource_usage, node: n2, resource_type: cpu, usage_percent: 5, ttl: 1h}]
  - at: 61s
    expect:
      alerts: [{alert_type: node_silent, node: n3, severity: warning, message: n3 has never reported}]
  - at: 7m
    expect:
      alerts: [{alert_type: node_silent, node: n3, severity: critical, message: n3 has never reported}]
- name: a restart does not lower the alert about a lost exporter
  timeline:
  - at: 0s
    send: {type: health_check, node: n1, check_name: node, result: pass, details: {observer: t1}, ttl: 50s}
  - at: 10m
    every: {from: 15s, until: 10m, step: 15s, send: {type: health_check, node: n1, check_name: node, result: fail, details: {observer: t1, node_connection: refused}, ttl: 50s}}
    expect:
      alerts: [{alert_type: node_silent, severity: critical}, {alert_type: health_check_failed}]
  - at: 10m5s
    restart: true
  - at: 20m
    every: {from: 10m15s, until: 20m, step: 15s, send: {type: health_check, node: n1, check_name: node, result: fail, details: {observer: t1, node_connection: refused}, ttl: 50s}}
    expect:
      alerts: []
      notifications: [{receiver: log, change: escalated}, {receiver: slack, change: escalated}, {receiver: pagerduty, change: escalated}]
- name: a scrape that keeps failing behind a proxy pages
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
  - at: 15s
    send:
    - {type: health_check, node: n1, check_name: node, result: fail, details: {node_connection: unknown}, error: returned status 502, ttl: 1h}
  - at: 5m
    expect:
      notifications:
      - {receiver: log, alert_type: node_silent, severity: warning}
      - {receiver: slack, alert_type: node_silent, severity: warning}
  - at: 7m
    expect:
      notifications:
      - {receiver: log, alert_type: node_silent, severity: critical}
      - {receiver: slack, alert_type: node_silent, severity: critical}
      - {receiver: pagerduty, alert_type: node_silent, severity: critical}
- name: a node that is back after a reboot does not fire a page
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
  - at: 15s
    send:
    - {type: health_check, node: n1, check_name: node, result: fail, details: {node_connection: unknown}, ttl: 1h}
  - at: 3m
    expect:
      notifications:
      - {receiver: log, severity: warning}
      - {receiver: slack, severity: warning}
  - at: 4m
    send:
    - {type: health_check, node: n1, check_name: node, result: pass, details: {}, ttl: 1h}
  - at: 10m
    expect:
      notifications:
      - {receiver: log, severity: warning}
      - {receiver: slack, severity: warning}
- name: a probe that gets 503 does not stand for the scrape of its node
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 5}
    - {type: health_check, node: n1, check_name: node, result: fail, details: {node_connection: unknown}, ttl: 1h}
    - {type: health_check, node: n1, check_name: page, result: fail, details: {component: page, node_connection: unknown}, ttl: 1h}
  - at: 7m
    expect:
      notifications: [{receiver: log}, {receiver: slack}, {receiver: pagerduty, alert_type: node_silent}]
- name: a machine that has reported for an hour pages 5 minutes after its ttl
  timeline:
  - at: 1h
    every:
      from: 0s
      until: 1h
      step: 30s
      send:
      - {type: resource_usage, node: n1, resource_type: memory, usage_percent: 5}
  - at: 1h5m59s
    expect:
      notifications: [{receiver: log, severity: warning}, {receiver: slack, severity: warning}]
  - at: 1h6m1s
    expect:
      alerts: [{alert_type: node_silent, severity: critical, message: "n1 has not reported since 04:00 UTC: bring it back, or retire it with tocsin forget n1"}]
      notifications: [{receiver: log}, {receiver: slack}, {receiver: pagerduty}]
- name: a heartbeat pages when its partner has stopped too
  timeline:
  - at: 0s
    send: {type: health_check, node: "a:9090", check_name: Watchdog, result: pass, ttl: 5m, details: {monitoring_system: true, partners: pair}}
  - at: 12m
    every: {from: 0s, until: 2m, step: 1m, send: {type: health_check, node: "b:9090", check_name: Watchdog, result: pass, ttl: 5m, details: {monitoring_system: true, partners: pair}}}
  - at: 12m1s
    expect:
      fires: [{alert_type: node_silent, node: "b:9090", severity: critical}]
      does_not_fire: [{alert_type: node_silent, node: "a:9090", severity: critical}]
