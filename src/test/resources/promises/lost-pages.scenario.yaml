description: no guess and no response costs a page
cases:
- name: a site that has outlived a full disk pages, also if the disk is acknowledged
  timeline:
  - at: 0s
    send: {type: metric, node: shop, name: certificate_days_left, value: 60, labels: {depends_on: db-1}, ttl: 1h}
  - at: 0s
    send: {type: resource_usage, node: db-1, resource_type: disk, usage_percent: 100, labels: {mount: /backup}, ttl: 2h}
  - at: 1m45s
    every: {from: 0s, until: 1m45s, step: 15s, send: {type: component_health, node: shop, component: site, status: healthy, details: {check: site}, ttl: 1m}}
    expect: {delivered: [{receiver: log}, {receiver: slack}, {receiver: pagerduty, alert_type: disk_usage}]}
  - at: 3m
    every: {from: 2m, until: 3m, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}}
    ack: {alert_type: disk_usage, by: ann}
    expect:
      alerts:
      - {alert_type: disk_usage, state: acknowledged}
      - {node: shop, state: firing, not_told: null, likely_cause: null}
  - at: 7m
    every: {from: 3m15s, until: 7m, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}}
    expect: {escalations: [{node: shop, level: 1}]}
- name: a restart of Redis closes no incident of a site that is still down
  timeline:
  - at: 0s
    send: {type: metric, node: shop, name: certificate_days_left, value: 60, labels: {depends_on: db-1}, ttl: 1h}
  - at: 30s
    every: {from: 0s, until: 30s, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}}
    send: {type: metric, node: db-1, name: redis_up, value: 0, ttl: 1h}
    expect: {delivered: [{receiver: log}, {receiver: slack}, {receiver: pagerduty, node: shop}]}
  - at: 1m30s
    every: {from: 45s, until: 1m30s, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}}
    expect: {delivered: [{receiver: log}, {receiver: slack, alert_type: redis_down, quiet: true}]}
  - at: 1m45s
    send: {type: metric, node: db-1, name: redis_up, value: 1, ttl: 1h}
  - at: 4m45s
    every: {from: 2m, until: 4m45s, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}}
    expect: {delivered: [{receiver: log}, {receiver: slack, alert_type: redis_down, change: resolved}]}
  - at: 5m
    send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}
    expect: {escalations: [{node: shop, level: 1}]}
- name: the acknowledgement of the cache team leaves the call of the shop's team
  oncall: {people: {ann: {phone: "+436601111111", ways: [sms, call]}, bob: {phone: "+436602222222", ways: [call]}}}
  timeline:
  - at: 0s
    send: {type: metric, node: shop, name: certificate_days_left, value: 60, labels: {depends_on: db-1}, ttl: 1h}
  - at: 0s
    routes: |
      labels,receivers,escalate
      team=cache,ann,never
      team=shop,slack,bob after 5m
    send: {type: metric, node: db-1, name: redis_up, value: 0, labels: {team: cache}, ttl: 1h}
  - at: 2m
    every: {from: 15s, until: 2m, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, labels: {team: shop}, ttl: 1m}}
    ack: {alert_type: redis_down, by: ann, matchers: [team=cache]}
    expect:
      alerts:
      - {alert_type: redis_down, state: acknowledged}
      - {node: shop, state: firing, not_told: null, likely_cause: Redis is down on db-1}
  - at: 6m
    every: {from: 2m15s, until: 6m, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, labels: {team: shop}, ttl: 1m}}
    expect: {delivered: [{receiver: log}, {receiver: bob/call, node: shop}]}
- name: a silenced Redis does not become the cause of an outage
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: ok1, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok2, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok3, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok4, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok5, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok6, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok7, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok8, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: metric, node: s1, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: s2, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: s3, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: s4, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: s5, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: m1, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: m2, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: db-1, name: redis_up, value: 0, ttl: 1h}
    silence: {matchers: [alertname=redis_down], for: 1h}
  - at: 2m
    every:
      from: 10s
      until: 2m
      step: 10s
      send:
      - {type: health_check, node: s1, check_name: node, result: fail, details: {url: "http://s1/", observer: tocsin, node_connection: none}, labels: {depends_on: db-1}, ttl: 30s}
      - {type: health_check, node: s2, check_name: node, result: fail, details: {url: "http://s2/", observer: tocsin, node_connection: none}, labels: {depends_on: db-1}, ttl: 30s}
      - {type: health_check, node: s3, check_name: node, result: fail, details: {url: "http://s3/", observer: tocsin, node_connection: none}, labels: {depends_on: db-1}, ttl: 30s}
      - {type: health_check, node: s4, check_name: node, result: fail, details: {url: "http://s4/", observer: tocsin, node_connection: none}, labels: {depends_on: db-1}, ttl: 30s}
      - {type: health_check, node: s5, check_name: node, result: fail, details: {url: "http://s5/", observer: tocsin, node_connection: none}, labels: {depends_on: db-1}, ttl: 30s}
      - {type: health_check, node: m1, check_name: node, result: fail, details: {url: "http://m1/", observer: tocsin, node_connection: none}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: m2, check_name: node, result: fail, details: {url: "http://m2/", observer: tocsin, node_connection: none}, labels: {job: node}, ttl: 30s}
    expect:
      delivered: [{receiver: log}, {receiver: slack}, {receiver: pagerduty, alert_type: nodes_down}]
- name: a silence of stopped exporters does not cover the death of their machines
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: ok1, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok2, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok3, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok4, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok5, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok6, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok7, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok8, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: metric, node: n1, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: n2, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: n3, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: n4, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: n5, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: n6, name: threads, value: 1, ttl: 30s}
  - at: 2m
    every:
      from: 10s
      until: 2m
      step: 10s
      send:
      - {type: health_check, node: n1, check_name: node, result: fail, details: {url: "http://n1/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n2, check_name: node, result: fail, details: {url: "http://n2/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n3, check_name: node, result: fail, details: {url: "http://n3/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n4, check_name: node, result: fail, details: {url: "http://n4/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n5, check_name: node, result: fail, details: {url: "http://n5/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n6, check_name: node, result: fail, details: {url: "http://n6/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
    silence: {matchers: [alertname=nodes_down, cluster=default, subject=n1 and others], for: 2h, by: ann}
    expect: {delivered: [{receiver: log}, {receiver: slack, alert_type: nodes_down, severity: warning}]}
  - at: 5m
    every:
      from: 2m10s
      until: 5m
      step: 10s
      send:
      - {type: health_check, node: n1, check_name: node, result: fail, details: {url: "http://n1/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n2, check_name: node, result: fail, details: {url: "http://n2/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n3, check_name: node, result: fail, details: {url: "http://n3/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n4, check_name: node, result: fail, details: {url: "http://n4/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n5, check_name: node, result: fail, details: {url: "http://n5/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n6, check_name: node, result: fail, details: {url: "http://n6/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
    expect: {delivered: []}
  - at: 7m
    every:
      from: 5m10s
      until: 7m
      step: 10s
      send:
      - {type: health_check, node: n1, check_name: node, result: fail, details: {url: "http://n1/", observer: tocsin, node_connection: none}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n2, check_name: node, result: fail, details: {url: "http://n2/", observer: tocsin, node_connection: none}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n3, check_name: node, result: fail, details: {url: "http://n3/", observer: tocsin, node_connection: none}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n4, check_name: node, result: fail, details: {url: "http://n4/", observer: tocsin, node_connection: none}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n5, check_name: node, result: fail, details: {url: "http://n5/", observer: tocsin, node_connection: none}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n6, check_name: node, result: fail, details: {url: "http://n6/", observer: tocsin, node_connection: none}, labels: {job: node}, ttl: 30s}
    expect:
      delivered:
      - {receiver: log, subject: n1 and others (2)}
      - {receiver: slack, subject: n1 and others (2)}
      - {receiver: pagerduty, subject: n1 and others (2), severity: critical}
      - {receiver: log, subject: n1 and others, change: resolved}
      - {receiver: slack, subject: n1 and others, change: resolved}
- name: under the silence of a button, the same outage pages when its machines die
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: ok1, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok2, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok3, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok4, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok5, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok6, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok7, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok8, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: metric, node: n1, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: n2, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: n3, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: n4, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: n5, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: n6, name: threads, value: 1, ttl: 30s}
  - at: 2m
    every:
      from: 10s
      until: 2m
      step: 10s
      send:
      - {type: health_check, node: n1, check_name: node, result: fail, details: {url: "http://n1/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n2, check_name: node, result: fail, details: {url: "http://n2/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n3, check_name: node, result: fail, details: {url: "http://n3/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n4, check_name: node, result: fail, details: {url: "http://n4/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n5, check_name: node, result: fail, details: {url: "http://n5/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n6, check_name: node, result: fail, details: {url: "http://n6/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
    silence: {matchers: [alertname=nodes_down, cluster=default, subject=n1 and others, 'severity=~"info|warning"'], for: 2h, by: ann}
    expect: {delivered: [{receiver: log}, {receiver: slack, alert_type: nodes_down, severity: warning}]}
  - at: 5m
    every:
      from: 2m10s
      until: 5m
      step: 10s
      send:
      - {type: health_check, node: n1, check_name: node, result: fail, details: {url: "http://n1/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n2, check_name: node, result: fail, details: {url: "http://n2/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n3, check_name: node, result: fail, details: {url: "http://n3/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n4, check_name: node, result: fail, details: {url: "http://n4/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n5, check_name: node, result: fail, details: {url: "http://n5/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n6, check_name: node, result: fail, details: {url: "http://n6/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
    expect: {delivered: []}
  - at: 7m
    every:
      from: 5m10s
      until: 7m
      step: 10s
      send:
      - {type: health_check, node: n1, check_name: node, result: fail, details: {url: "http://n1/", observer: tocsin, node_connection: none}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n2, check_name: node, result: fail, details: {url: "http://n2/", observer: tocsin, node_connection: none}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n3, check_name: node, result: fail, details: {url: "http://n3/", observer: tocsin, node_connection: none}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n4, check_name: node, result: fail, details: {url: "http://n4/", observer: tocsin, node_connection: none}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n5, check_name: node, result: fail, details: {url: "http://n5/", observer: tocsin, node_connection: none}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n6, check_name: node, result: fail, details: {url: "http://n6/", observer: tocsin, node_connection: none}, labels: {job: node}, ttl: 30s}
    expect:
      delivered: [{receiver: log}, {receiver: slack}, {receiver: pagerduty, alert_type: nodes_down, severity: critical}]
- name: an acknowledgement of stopped exporters does not cover the death of one machine
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: ok1, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok2, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok3, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok4, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok5, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok6, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok7, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: health_check, node: ok8, check_name: node, result: pass, details: {observer: tocsin}, ttl: 2h}
    - {type: metric, node: n1, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: n2, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: n3, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: n4, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: n5, name: threads, value: 1, ttl: 30s}
    - {type: metric, node: n6, name: threads, value: 1, ttl: 30s}
  - at: 20m
    every:
      from: 10s
      until: 20m
      step: 10s
      send:
      - {type: health_check, node: n1, check_name: node, result: fail, details: {url: "http://n1/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n2, check_name: node, result: fail, details: {url: "http://n2/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n3, check_name: node, result: fail, details: {url: "http://n3/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n4, check_name: node, result: fail, details: {url: "http://n4/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n5, check_name: node, result: fail, details: {url: "http://n5/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n6, check_name: node, result: fail, details: {url: "http://n6/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
    ack: {alert_type: nodes_down, severity: critical, by: ann, for: forever}
    expect: {recoveries: []}
  - at: 22m
    every:
      from: 20m10s
      until: 22m
      step: 10s
      send:
      - {type: health_check, node: n1, check_name: node, result: fail, details: {url: "http://n1/", observer: tocsin, node_connection: none}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n2, check_name: node, result: fail, details: {url: "http://n2/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n3, check_name: node, result: fail, details: {url: "http://n3/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n4, check_name: node, result: fail, details: {url: "http://n4/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n5, check_name: node, result: fail, details: {url: "http://n5/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
      - {type: health_check, node: n6, check_name: node, result: fail, details: {url: "http://n6/", observer: tocsin, node_connection: refused}, labels: {job: node}, ttl: 30s}
    expect:
      delivered: [{receiver: log}, {receiver: slack}, {receiver: pagerduty, alert_type: node_failure, node: n1}]
- name: a site that comes late gets a message without a call, and the button of the first one does not cover it
  oncall: {people: {ann: {phone: "+436601111111", ways: [sms, call]}, bob: {phone: "+436602222222", ways: [call]}}}
  timeline:
  - at: 0s
    send: {type: metric, node: shop, name: certificate_days_left, value: 60, labels: {depends_on: db-1}, ttl: 1h}
  - at: 0s
    routes: |
      labels,receivers,escalate
      ,ann,never
    send: {type: metric, node: db-1, name: redis_up, value: 0, ttl: 1h}
  - at: 1m
    expect: {delivered: [{receiver: log}, {receiver: ann/sms}, {receiver: ann/call}]}
  - at: 2m45s
    every: {from: 2m, until: 2m45s, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}}
    expect: {delivered: [{receiver: log}, {receiver: ann/sms, node: shop, quiet: true}]}
  - at: 2m50s
    ack: {alert_type: redis_down, by: ann, via: ann/call}
    expect:
      delivered:
      - {receiver: log, alert_type: redis_down}
      - {receiver: log, node: shop}
      - {receiver: ann/sms, node: shop, quiet: false}
      - {receiver: ann/call, node: shop}
- name: somebody who takes only calls is called for a late site after five minutes
  oncall: {people: {ann: {phone: "+436601111111", ways: [sms, call]}, bob: {phone: "+436602222222", ways: [call]}}}
  timeline:
  - at: 0s
    send: {type: metric, node: shop, name: certificate_days_left, value: 60, labels: {depends_on: db-1}, ttl: 1h}
  - at: 0s
    routes: |
      labels,receivers,escalate
      ,bob,never
    send: {type: metric, node: db-1, name: redis_up, value: 0, ttl: 1h}
  - at: 6m45s
    every: {from: 2m, until: 6m45s, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}}
    expect: {delivered: [{receiver: log}, {receiver: bob/call, alert_type: redis_down}, {receiver: log}]}
  - at: 7m
    send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}
    expect: {delivered: [{receiver: bob/call, node: shop}]}
- name: a late site gets an incident of its own after five minutes, and the chain escalates once
  timeline:
  - at: 0s
    send: {type: metric, node: shop, name: certificate_days_left, value: 60, labels: {depends_on: db-1}, ttl: 1h}
  - at: 0s
    send: {type: metric, node: db-1, name: redis_up, value: 0, ttl: 1h}
  - at: 6m45s
    every: {from: 2m, until: 6m45s, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}}
    expect: {escalations: [{alert_type: redis_down, level: 1}]}
  - at: 8m
    every: {from: 7m, until: 8m, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}}
    expect:
      escalations: []
      delivered: [{receiver: pagerduty, node: shop, change: fired}]
- name: a late site gets an incident of its own when the first one is acknowledged, also after a restart
  timeline:
  - at: 0s
    send: {type: metric, node: shop, name: certificate_days_left, value: 60, labels: {depends_on: db-1}, ttl: 1h}
  - at: 0s
    send: {type: metric, node: db-1, name: redis_up, value: 0, ttl: 1h}
  - at: 3m
    every: {from: 2m, until: 3m, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}}
    restart: true
    expect: {recoveries: []}
  - at: 3m10s
    ack: {alert_type: redis_down, by: ann, via: pagerduty}
    expect:
      alerts:
      - {alert_type: redis_down, state: acknowledged}
      - {node: shop, state: firing, not_told: null}
      delivered:
      - {receiver: log, change: acknowledged}
      - {receiver: slack, change: acknowledged}
      - {receiver: pagerduty, alert_type: redis_down, change: acknowledged}
      - {receiver: log, node: shop}
      - {receiver: slack, node: shop}
      - {receiver: pagerduty, node: shop, change: fired}
- name: an acknowledgement covers the site that was shown until the repair, and a probe then pages with its second failure
  timeline:
  - at: 0s
    send: {type: metric, node: shop, name: certificate_days_left, value: 60, labels: {depends_on: db-1}, ttl: 1h}
  - at: 0s
    send: {type: metric, node: db-1, name: redis_up, value: 0, ttl: 1h}
  - at: 2m
    every: {from: 15s, until: 2m, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}}
    ack: {alert_type: redis_down, by: ann, via: slack}
    expect:
      alerts: [{alert_type: redis_down, state: acknowledged}, {node: shop, state: acknowledged}]
  - at: 20m5s
    every: {from: 2m15s, until: 20m, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}}
    expect: {delivered: [], escalations: []}
  - at: 20m5s
    send: {type: metric, node: db-1, name: redis_up, value: 1, ttl: 1h}
  - at: 20m29s
    every: {from: 20m15s, until: 20m15s, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}}
    expect: {delivered: [{receiver: log}, {receiver: slack, alert_type: redis_down, change: resolved}]}
  - at: 20m30s
    send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}
    expect:
      delivered: [{receiver: log}, {receiver: slack, node: shop}, {receiver: pagerduty, node: shop, change: fired}]
- name: a site that was acknowledged keeps its incident when its later cause is repaired
  timeline:
  - at: 0s
    send: {type: metric, node: shop, name: certificate_days_left, value: 60, labels: {depends_on: db-1}, ttl: 1h}
  - at: 1m
    every: {from: 0s, until: 1m, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}}
    send: {type: metric, node: db-1, name: redis_up, value: 0, ttl: 1h}
  - at: 3m
    every: {from: 1m15s, until: 3m, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}}
    ack: {node: shop, by: ann}
    expect:
      alerts: [{alert_type: redis_down, state: acknowledged}, {node: shop, state: acknowledged}]
  - at: 3m5s
    send: {type: metric, node: db-1, name: redis_up, value: 1, ttl: 1h}
  - at: 10m
    every: {from: 3m15s, until: 10m, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}}
    expect: {delivered: [{receiver: log}, {receiver: slack, alert_type: redis_down, change: resolved}]}
- name: a Redis that flaps does not delay the page of a site
  series:
    redis_up{node=db-1}: 0 0 1 1 0 0 1 1 0 0 1 1 0 0 1 1 0x10
  timeline:
  - at: 0s
    send: {type: metric, node: shop, name: certificate_days_left, value: 60, labels: {depends_on: db-1}, ttl: 1h}
  - at: 18m
    expect: {recoveries: []}
  - at: 18m5s
    send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}
    expect: {delivered: [{receiver: log}, {receiver: slack}, {receiver: pagerduty, node: shop}]}
- name: a cause that fires after its site keeps the steps that the site lacks
  timeline:
  - at: 0s
    send: {type: metric, node: shop, name: certificate_days_left, value: 60, labels: {depends_on: db-1}, ttl: 1h}
    routes: |
      labels,receivers,escalate
      team=shop,slack,never
      team=cache,slack,slack after 5m
  - at: 1m
    every: {from: 0s, until: 1m, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, labels: {team: shop}, ttl: 1m}}
    send: {type: metric, node: db-1, name: redis_up, value: 0, labels: {team: cache}, ttl: 1h}
    expect: {delivered: [{receiver: log}, {receiver: slack, node: shop}]}
  - at: 6m
    every: {from: 1m15s, until: 6m, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, labels: {team: shop}, ttl: 1m}}
    expect: {delivered: [{receiver: log}, {receiver: slack, alert_type: redis_down, quiet: true}]}
  - at: 7m
    every: {from: 6m15s, until: 7m, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, labels: {team: shop}, ttl: 1m}}
    expect: {delivered: [{receiver: log}, {receiver: slack, alert_type: redis_down, change: escalated}]}
- name: a second site that was acknowledged with the first one pages if it outlasts their cause
  timeline:
  - at: 0s
    send:
    - {type: metric, node: shop, name: certificate_days_left, value: 60, labels: {depends_on: db-1}, ttl: 1h}
    - {type: metric, node: blog, name: certificate_days_left, value: 60, labels: {depends_on: db-1}, ttl: 1h}
  - at: 1m
    every: {from: 0s, until: 1m, step: 15s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}}
    send: {type: metric, node: db-1, name: redis_up, value: 0, ttl: 1h}
  - at: 4m
    every:
      from: 1m15s
      until: 4m
      step: 15s
      send:
      - {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}
      - {type: component_health, node: blog, component: site, status: unhealthy, details: {check: site}, ttl: 1m}
    ack: {node: shop, by: ann}
    expect:
      alerts: [{alert_type: redis_down, state: acknowledged}, {node: shop, state: acknowledged}, {node: blog, state: acknowledged}]
  - at: 4m5s
    send: {type: metric, node: db-1, name: redis_up, value: 1, ttl: 1h}
  - at: 6m
    every:
      from: 4m15s
      until: 6m
      step: 15s
      send:
      - {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}, ttl: 1m}
      - {type: component_health, node: blog, component: site, status: unhealthy, details: {check: site}, ttl: 1m}
    expect:
      alerts: [{alert_type: redis_down, state: resolved}, {node: blog, state: firing, not_told: null}]
