description: one fault is one page, and a guess costs none
cases:
- name: Redis, the proxy and the site are one page, and what outlasts the repair is another
  timeline:
  - at: 0s
    send: {type: metric, node: n1, name: redis_up, value: 0, ttl: 1h}
  - at: 10s
    send:
    - {type: metric, node: n1, name: haproxy_backend_up, value: 0, labels: {backend: shop}, ttl: 1h}
    - {type: component_health, node: n1, component: site, status: unhealthy, details: {check: site}, ttl: 1h}
  - at: 2m
    expect:
      alerts:
      - {alert_type: redis_down, not_told: null}
      - {alert_type: haproxy_backend_down, not_told: grouped}
      - {alert_type: component_unhealthy, not_told: grouped}
      delivered: [{receiver: log}, {receiver: slack}, {receiver: pagerduty, alert_type: redis_down}]
  - at: 2m
    send:
    - {type: metric, node: n1, name: redis_up, value: 1, ttl: 1h}
    - {type: metric, node: n1, name: haproxy_backend_up, value: 1, labels: {backend: shop}, ttl: 1h}
  - at: 4m59s
    expect:
      # the incident stays open for the site
      delivered: [{receiver: log}, {receiver: slack, alert_type: redis_down, change: resolved}]
  - at: 6m30s
    expect:
      delivered: [{receiver: log}, {receiver: slack}, {receiver: pagerduty, alert_type: component_unhealthy}]
- name: whoever got the message about the site is told its cause, and is not called again
  oncall: {people: {ann: {phone: "+436601111111", ways: [sms, call]}}}
  timeline:
  - at: 0s
    routes: |
      labels,receivers,escalate
      ,ann,never
  - at: 0s
    send:
    - {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1h}
    - {type: metric, node: shop, name: certificate_days_left, value: 60, labels: {depends_on: n1}, ttl: 1h}
  - at: 1s
    expect: {delivered: [{receiver: log}, {receiver: ann/sms}, {receiver: ann/call}]}
  - at: 1m
    send: {type: metric, node: n1, name: redis_up, value: 0, ttl: 1h}
  - at: 3m
    expect: {delivered: [{receiver: log}, {receiver: ann/sms, alert_type: redis_down, quiet: true}]}
- name: a disk that stood at 90 percent explains from when it is full, through a healthy node
  timeline:
  - at: 0s
    send:
    - {type: resource_usage, node: db-1, resource_type: disk, usage_percent: 90, labels: {mount: /var}, ttl: 2h}
    - {type: metric, node: web-1, name: threads, value: 1, labels: {depends_on: db-1}, ttl: 1h}
  - at: 20m
    expect:
      alerts:
      - {alert_type: disk_usage, not_told: null}
  - at: 20m
    send: {type: resource_usage, node: db-1, resource_type: disk, usage_percent: 100, labels: {mount: /var}, ttl: 2h}
  - at: 20m10s
    send: {type: metric, node: db-1, name: pg_up, value: 0, ttl: 1h}
  - at: 20m40s
    send:
    - {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1h}
    - {type: metric, node: shop, name: certificate_days_left, value: 60, labels: {depends_on: web-1}, ttl: 1h}
  - at: 23m
    expect:
      delivered: [{receiver: log}, {receiver: slack}, {receiver: pagerduty, alert_type: disk_usage}]
- name: a disk that was critical long before leaves the page to the database
  timeline:
  - at: 0s
    send: {type: resource_usage, node: db-1, resource_type: disk, usage_percent: 96, labels: {mount: /var}, ttl: 2h}
  - at: 40m
    expect:
      alerts:
      - {alert_type: disk_usage, not_told: null}
  - at: 40m
    send:
    - {type: resource_usage, node: db-1, resource_type: disk, usage_percent: 100, labels: {mount: /var}, ttl: 2h}
    - {type: metric, node: db-1, name: pg_up, value: 0, ttl: 1h}
  - at: 41m
    send:
    - {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1h}
    - {type: metric, node: shop, name: certificate_days_left, value: 60, labels: {depends_on: db-1}, ttl: 1h}
  - at: 43m
    expect:
      delivered:
      - {receiver: log, alert_type: postgresql_down}
      - {receiver: slack, alert_type: postgresql_down, likely_cause: /var is 100 % full}
      - {receiver: pagerduty, alert_type: postgresql_down}
      - {receiver: log, node: shop, quiet: true}
      - {receiver: slack, node: shop, quiet: true}
- name: a disk that has long been full explains nothing, also after a restart
  timeline:
  - at: 0s
    send: {type: resource_usage, node: db-1, resource_type: disk, usage_percent: 100, labels: {mount: /backup}, ttl: 2h}
  - at: 20m
    expect:
      alerts:
      - {alert_type: disk_usage, not_told: null}
  - {at: 20m, restart: true}
  - at: 20m10s
    send:
    - {type: resource_usage, node: db-1, resource_type: disk, usage_percent: 100, labels: {mount: /backup}, ttl: 2h}
    - {type: metric, node: db-1, name: pg_up, value: 0, ttl: 1h}
  - at: 22m
    expect:
      delivered: [{receiver: log}, {receiver: slack}, {receiver: pagerduty, alert_type: postgresql_down}]
- name: a disk that turns read-only explains the database
  series:
    filesystem_read_only{node=n1, mount=/var}: 0 1x5
    pg_up{node=n1}: 1 0x5
  timeline:
  - at: 5m
    expect:
      alerts:
      - {alert_type: linux_filesystem_read_only, not_told: null}
      - {alert_type: postgresql_down, not_told: grouped}
      delivered: [{receiver: log}, {receiver: slack}, {receiver: pagerduty, alert_type: linux_filesystem_read_only}]
- name: a database without free connections explains an application and its probe, but no ping
  timeline:
  - at: 0s
    send:
    - {type: metric, node: n1, name: pg_client_connections_percent, value: 100, ttl: 1h}
    - {type: metric, node: n1, name: phpfpm_up, value: 0, ttl: 1h}
    - {type: metric, node: n1, name: probe_success, value: 0, labels: {job: http}, ttl: 1h}
    - {type: metric, node: n1, name: probe_success, value: 0, labels: {job: ping}, ttl: 1h}
    - {type: metric, node: n1, name: probe_icmp_duration_seconds, value: 0, labels: {job: ping}, ttl: 1h}
  - at: 50s
    send: {type: system_alert, node: n1, alert_type: jvm_http_errors, severity: critical, message: requests fail, ttl: 1h}
  - at: 2m
    expect:
      alerts:
      - {alert_type: postgresql_connections, not_told: null}
      - {alert_type: jvm_http_errors, not_told: grouped}
      - {alert_type: phpfpm_down, not_told: grouped}
      - {alert_type: blackbox_probe_failed, labels: {job: http}, not_told: grouped}
      - {alert_type: blackbox_probe_failed, labels: {job: ping}, not_told: null}
- name: a second database, a dead proxy and an array are faults of their own
  timeline:
  - at: 0s
    send:
    - {type: metric, node: n1, name: redis_up, value: 0, ttl: 1h}
    - {type: metric, node: n1, name: pg_up, value: 0, ttl: 1h}
    - {type: metric, node: n1, name: nginx_up, value: 0, ttl: 1h}
    - {type: component_health, node: n1, component: raid, status: unhealthy, ttl: 1h}
  - at: 2m
    expect:
      alerts:
      - {alert_type: redis_down, not_told: null}
      - {alert_type: postgresql_down, not_told: null}
      - {alert_type: nginx_down, not_told: null}
      - {alert_type: component_unhealthy, not_told: null}
- name: a fault that began clearly earlier, or twelve minutes later, is another one
  timeline:
  - at: 0s
    send:
    - {type: component_health, node: blog, component: site, status: unhealthy, details: {check: site}, ttl: 1h}
    - {type: metric, node: blog, name: certificate_days_left, value: 60, labels: {depends_on: n1}, ttl: 1h}
  - at: 3m
    send: {type: metric, node: n1, name: redis_up, value: 0, ttl: 1h}
  - at: 15m
    send:
    - {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1h}
    - {type: metric, node: shop, name: certificate_days_left, value: 60, labels: {depends_on: n1}, ttl: 1h}
  - at: 16m
    expect:
      alerts:
      - {alert_type: redis_down, not_told: null}
      - {alert_type: component_unhealthy, node: blog, not_told: null}
      - {alert_type: component_unhealthy, node: shop, not_told: null}
- name: maintenance of a cache does not mute the site
  timeline:
  - at: 0s
    silence: {matchers: [alertname=redis_down], for: 1h}
  - at: 1s
    send: {type: metric, node: n1, name: redis_up, value: 0, ttl: 1h}
  - at: 10s
    send: {type: component_health, node: n1, component: site, status: unhealthy, details: {check: site}, ttl: 1h}
  - at: 10s
    expect:
      delivered: [{receiver: log}, {receiver: slack}, {receiver: pagerduty, alert_type: component_unhealthy}]
  - at: 2m
    expect:
      delivered: []
- name: a lost machine explains the loss of a site, but not that of another machine
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: n1, check_name: node, result: pass, details: {observer: tocsin}, ttl: 1h}
    - {type: health_check, node: n2, check_name: node, result: pass, details: {observer: tocsin}, ttl: 1h}
    - {type: health_check, node: n3, check_name: node, result: pass, details: {observer: tocsin}, ttl: 1h}
    - {type: health_check, node: n4, check_name: node, result: pass, details: {observer: tocsin}, ttl: 1h}
    - {type: metric, node: db-1, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: web-1, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: shop, name: threads, value: 1, ttl: 30s}
  - at: 2m
    every:
      from: 10s
      until: 2m
      step: 10s
      send:
      - {type: health_check, node: db-1, check_name: node, result: fail, details: {url: "http://db-1/", observer: tocsin, node_connection: none}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: web-1, check_name: node, result: fail, details: {url: "http://web-1/", observer: tocsin, node_connection: none}, labels: {job: node, depends_on: db-1}, ttl: 30s}
      - {type: health_check, node: shop, check_name: site, result: fail, details: {url: "http://shop/", observer: tocsin, node_connection: none}, labels: {depends_on: web-1}, ttl: 30s}
    expect:
      delivered:
      - {receiver: log, node: db-1}
      - {receiver: slack, node: db-1}
      - {receiver: pagerduty, node: db-1}
      - {receiver: log, node: web-1}
      - {receiver: slack, node: web-1}
      - {receiver: pagerduty, node: web-1}
- name: a warning that turns critical long after its cause pages
  timeline:
  - at: 0s
    send:
    - {type: metric, node: db-1, name: pg_up, value: 0, ttl: 1h}
    - {type: metric, node: db-1, name: pgbouncer_pools_client_maxwait_seconds, value: 2, ttl: 1h}
  - at: 20m
    expect:
      alerts:
      - {alert_type: postgresql_down, not_told: null}
      - {alert_type: pgbouncer_waiting, not_told: grouped}
  - at: 20m
    send: {type: metric, node: db-1, name: pgbouncer_pools_client_maxwait_seconds, value: 60, ttl: 1h}
  - at: 24m
    expect:
      delivered: [{receiver: log}, {receiver: slack}, {receiver: pagerduty, alert_type: pgbouncer_waiting}]
- name: a cause whose message may wait in a long group hides nothing
  timeline:
  - at: 0s
    routes: |
      type,receivers,escalate,group_wait
      redis_down,slack,never,5m
  - at: 0s
    send: {type: metric, node: n1, name: redis_up, value: 0, ttl: 1h}
  - at: 1m
    send: {type: component_health, node: n1, component: site, status: unhealthy, details: {check: site}, ttl: 1h}
  - at: 2m
    expect:
      alerts:
      - {alert_type: redis_down, not_told: null}
      - {alert_type: component_unhealthy, not_told: null}
- name: a database explains an Apache that does not respond
  series:
    mysql_up{node=n1, job=mysql}: 0x3
    apache_up{node=n1, job=apache}: 1
  timeline:
  - at: 2m
    every:
      from: 15s
      until: 2m
      step: 15s
      send: {type: health_check, node: n1, labels: {job: apache}, check_name: apache, result: timeout, ttl: 1m,
        details: {node_connection: accepted}}
    expect:
      alerts:
      - {alert_type: mysql_down, not_told: null}
      - {alert_type: program_unresponsive, not_told: grouped}
      - {alert_type: health_check_timeout, suppression: {kind: consequence}}
- name: an alert says what it means for the work, whatever it is called
  timeline:
  - at: 0s
    send: {type: metric, node: n1, name: redis_up, value: 0, ttl: 1h}
  - at: 40s
    send:
    - {type: system_alert, node: n1, alert_type: pay_error_rate, severity: critical, message: it fails, context: {effect_on_work: fails}, ttl: 1h}
    - {type: system_alert, node: n1, alert_type: nginx_slow, severity: critical, message: it is slow, context: {effect_on_work: fails}, ttl: 1h}
    - {type: system_alert, node: n1, alert_type: apache_queue, severity: critical, message: it is long, context: {effect_on_work: neither}, ttl: 1h}
  - at: 2m
    expect:
      alerts:
      - {alert_type: redis_down, not_told: null}
      - {alert_type: pay_error_rate, not_told: grouped}
      - {alert_type: nginx_slow, not_told: grouped}
      - {alert_type: apache_queue, not_told: null}
- name: a service that says it has stopped explains the work above it
  timeline:
  - at: 0s
    send: {type: system_alert, node: n1, alert_type: redis_frozen, severity: critical, message: it hangs, context: {effect_on_work: stopped}, ttl: 1h}
  - at: 10s
    send: {type: metric, node: n1, name: haproxy_backend_up, value: 0, labels: {backend: shop}, ttl: 1h}
  - at: 2m
    expect:
      alerts:
      - {alert_type: redis_frozen, not_told: null}
      - {alert_type: haproxy_backend_down, not_told: grouped}
- name: the errors of a proxy do not ring for a site that somebody has taken, until they outlast it
  oncall:
    people: {ann: {phone: "+15555550100", ways: [sms, call]}}
    rotas: {oncall: {people: [ann], every: 7d, handover: "09:00", from: 2026-01-01}}
  interval: 15s
  series:
    haproxy_backend_errors_percent{node=lb, proxy=shop}: 0x11 100x60
  timeline:
  - at: 3m10s
    send:
    - {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1h}
    - {type: metric, node: shop, name: certificate_days_left, value: 60, labels: {depends_on: lb}, ttl: 1h}
  - {at: 3m15s, ack: {alert_type: component_unhealthy, by: ann}}
  - {at: 3m20s, expect: {alerts: [{alert_type: component_unhealthy, state: acknowledged}]}}
  - {at: 11m, expect: {alerts: [{alert_type: haproxy_http_errors, state: acknowledged}], delivered: []}}
  - at: 11m
    send: {type: component_health, node: shop, component: site, status: healthy, details: {check: site}, ttl: 1h}
  - {at: 14m, expect: {alerts: [{alert_type: component_unhealthy, state: resolved}]}}
  - {at: 15m, expect: {alerts: [{alert_type: haproxy_http_errors, state: firing}]}}
- name: nginx rings although its site follows a dead cache already
  timeline:
  - at: 0s
    send:
    - {type: metric, node: db, name: redis_up, value: 0, ttl: 1h}
    - {type: metric, node: shop, name: certificate_days_left, value: 60, labels: {depends_on: "web,db"}, ttl: 1h}
  - at: 20s
    send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1h}
  - at: 45s
    send: {type: metric, node: web, name: nginx_up, value: 0, ttl: 1h}
    expect: {alerts: [{alert_type: component_unhealthy}, {alert_type: redis_down}]}
  - at: 2m
    expect:
      delivered: [{receiver: log}, {receiver: slack, alert_type: nginx_down, quiet: false}, {receiver: pagerduty, alert_type: nginx_down}]
- name: a balancer without servers follows the nginx of its site
  timeline:
  - at: 0s
    send:
    - {type: metric, node: shop, name: certificate_days_left, value: 60, labels: {depends_on: "lb,web"}, ttl: 1h}
    - {type: metric, node: web, name: nginx_up, value: 0, ttl: 1h}
    - {type: metric, node: lb, name: haproxy_backend_up, value: 0, labels: {backend: shop}, ttl: 1h}
  - at: 2m
    expect: {delivered: [{receiver: log}, {receiver: slack, alert_type: nginx_down}, {receiver: pagerduty, alert_type: nginx_down}]}
- name: the machines of one site do not explain the backend of another
  timeline:
  - at: 0s
    send:
    - {type: metric, node: blog.example.org, name: certificate_days_left, value: 60, labels: {depends_on: "lb,db"}, ttl: 1h}
    - {type: metric, node: lb, name: haproxy_backend_active_servers, value: 1, labels: {proxy: blog}, ttl: 1h}
    - {type: metric, node: db, name: pg_up, value: 0, ttl: 1h}
  - {at: 45s, expect: {alerts: [{alert_type: postgresql_down}]}}
  - at: 45s
    send: {type: metric, node: lb, name: haproxy_backend_status, value: 0, labels: {proxy: api}, ttl: 1h}
  - {at: 2m, expect: {delivered: [{receiver: log}, {receiver: slack, quiet: false}, {receiver: pagerduty}]}}
- name: a lock that turns up after the page is named quietly, and once
  timeline:
  - at: 0s
    send: {type: component_health, node: n1, component: site, status: unhealthy, details: {check: site}, ttl: 1h}
  - {at: 30s, expect: {alerts: [{alert_type: component_unhealthy}]}}
  - at: 30s
    send: {type: metric, node: n1, name: pg_waiting_queries, value: 20, labels: {lock: relation, datname: shop}, ttl: 1h}
  - {at: 1m5s, expect: {delivered: [{receiver: log}, {receiver: slack, alert_type: component_unhealthy, quiet: true}]}}
  - {at: 2m, restart: true}
  - {at: 3m, expect: {delivered: []}}
- name: a cause that fires after its site has escalated does not ring
  oncall:
    people: {ann: {phone: "+15555550100", ways: [sms, call]}}
    rotas: {oncall: {people: [ann], every: 7d, handover: "09:00", from: 2026-01-01}}
  timeline:
  - at: 0s
    send: {type: component_health, node: n1, component: site, status: unhealthy, details: {check: site}, ttl: 1h}
  - at: 1m50s
    send: {type: metric, node: n1, name: pg_waiting_queries, value: 20, labels: {lock: relation, datname: shop}, ttl: 1h}
  - {at: 6m, expect: {alerts: [{alert_type: component_unhealthy}, {alert_type: postgresql_lock_waits, severity: warning}]}}
  - at: 8m
    expect:
      alerts: [{alert_type: postgresql_lock_waits, severity: critical}]
      delivered: []
