description: an exporter that hangs with its program is one message that names the program
cases:
- name: Apache pages within two minutes, and neither a restart nor one good scrape ends that
  timeline:
  - at: 0s
    send: {type: metric, node: n1, labels: {job: j}, name: apache_up, value: 1}
  - at: 105s
    every:
      from: 15s
      until: 105s
      step: 15s
      send: {type: health_check, node: n1, labels: {job: j}, check_name: j, result: timeout, ttl: 1m,
        details: {url: "http://n1", node_connection: accepted}}
    expect:
      alerts:
      - {alert_type: program_unresponsive, severity: critical, not_told: null}
      - {alert_type: health_check_timeout, suppression: {kind: consequence}}
      - {alert_type: node_silent, suppression: {kind: consequence}}
  - {at: 110s, restart: true}
  - at: 5m
    every:
      from: 2m
      until: 5m
      step: 15s
      send: {type: health_check, node: n1, labels: {job: j}, check_name: j, result: timeout, ttl: 1m,
        details: {url: "http://n1", node_connection: accepted}}
    expect:
      alerts: []
  - at: 315s
    send: {type: health_check, node: n1, labels: {job: j}, check_name: j, result: pass, ttl: 1m,
        details: {url: "http://n1"}}
  - at: 9m
    every:
      from: 330s
      until: 9m
      step: 15s
      send: {type: health_check, node: n1, labels: {job: j}, check_name: j, result: timeout, ttl: 1m,
        details: {url: "http://n1", node_connection: accepted}}
    expect:
      alerts:
      - {alert_type: node_silent, state: resolved}
      - {alert_type: node_silent, state: firing, suppression: {kind: consequence}}
- name: PostgreSQL pages after five minutes
  timeline:
  - at: 0s
    send: {type: metric, node: n1, labels: {job: j}, name: pg_up, value: 1}
  - at: 6m
    every:
      from: 15s
      until: 6m
      step: 15s
      send: {type: health_check, node: n1, labels: {job: j}, check_name: j, result: timeout, ttl: 1m,
        details: {url: "http://n1", node_connection: accepted}}
    expect:
      alerts:
      - {alert_type: program_unresponsive, severity: critical, not_told: null}
      - {alert_type: health_check_timeout, suppression: {kind: consequence}}
      - {alert_type: node_silent, suppression: {kind: consequence}}
- name: a UPS only warns
  timeline:
  - at: 0s
    send: {type: metric, node: n1, labels: {job: j}, name: ups_battery_in_use, value: 0}
  - at: 8m
    every:
      from: 15s
      until: 8m
      step: 15s
      send: {type: health_check, node: n1, labels: {job: j}, check_name: j, result: fail, ttl: 1m,
        error: returned status 500, details: {url: "http://n1"}}
    expect:
      alerts:
      - {alert_type: program_unresponsive, severity: warning, not_told: null}
      - {alert_type: health_check_failed, suppression: {kind: consequence}}
- name: a UPS that was on battery pages
  timeline:
  - at: 0s
    send: {type: metric, node: n1, labels: {job: j}, name: ups_battery_in_use, value: 1}
  - at: 3m
    every:
      from: 15s
      until: 3m
      step: 15s
      send: {type: health_check, node: n1, labels: {job: j}, check_name: j, result: fail, ttl: 1m,
        error: returned status 500, details: {url: "http://n1"}}
    expect: {fires: [{alert_type: program_unresponsive, severity: critical}]}
- name: an exporter that wants a password is only a failed check
  timeline:
  - at: 0s
    send: {type: metric, node: n1, labels: {job: j}, name: apache_up, value: 1}
  - at: 3m
    every:
      from: 15s
      until: 3m
      step: 15s
      send: {type: health_check, node: n1, labels: {job: j}, check_name: j, result: fail, ttl: 1m,
        error: returned status 401, details: {url: "http://n1"}}
    expect:
      alerts:
      - {alert_type: health_check_failed, not_told: null}
- name: an exporter that is slow but complete raises nothing
  timeline:
  - at: 0s
    send: {type: metric, node: n1, labels: {job: j}, name: apache_up, value: 1}
  - at: 3m
    every:
      from: 15s
      until: 3m
      step: 15s
      send: {type: health_check, node: n1, labels: {job: j}, check_name: j, result: pass, duration_ms: 9500, ttl: 1m,
        details: {url: "http://n1"}}
    expect:
      alerts: []
- name: a program without rules that hangs pages once, for its site too
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: pass, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
    - {type: health_check, node: n1, labels: {job: node}, check_name: node, result: pass, ttl: 45s, details: {url: "http://n1"}}
  - at: 15s
    send:
    - {type: health_check, node: n1, labels: {job: node}, check_name: node, result: pass, ttl: 45s, details: {url: "http://n1"}}
    - {type: health_check, node: n1, labels: {job: memcached}, check_name: memcached, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
  - {at: 25s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: shop}, ttl: 1h}}
  - at: 75s
    every:
      from: 30s
      until: 75s
      step: 15s
      send:
      - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: fail, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
      - {type: health_check, node: n1, labels: {job: node}, check_name: node, result: pass, ttl: 45s, details: {url: "http://n1"}}
      - {type: health_check, node: n1, labels: {job: memcached}, check_name: memcached, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
    expect: {delivered: [{receiver: log}, {receiver: slack}, {receiver: pagerduty, alert_type: program_unresponsive, node: n1}]}
  - {at: 80s, ack: {alert_type: program_unresponsive, node: n1, by: ann}}
  - {at: 85s, expect: {does_not_fire: [{alert_type: node_failure}]}}
  - at: 8m
    every:
      from: 90s
      until: 8m
      step: 15s
      send:
      - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: fail, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
      - {type: health_check, node: n1, labels: {job: node}, check_name: node, result: pass, ttl: 45s, details: {url: "http://n1"}}
      - {type: health_check, node: n1, labels: {job: memcached}, check_name: memcached, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
    expect: {delivered: []}
- name: so does a whole machine
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: pass, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
    - {type: metric, node: n1, labels: {job: redis}, name: redis_up, value: 1}
  - at: 15s
    send:
    - {type: health_check, node: n1, labels: {job: node}, check_name: node, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
    - {type: health_check, node: n1, labels: {job: redis}, check_name: redis, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
  - {at: 25s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: shop}, ttl: 1h}}
  - at: 75s
    every:
      from: 30s
      until: 75s
      step: 15s
      send:
      - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: fail, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
      - {type: health_check, node: n1, labels: {job: node}, check_name: node, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
      - {type: health_check, node: n1, labels: {job: redis}, check_name: redis, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
    expect: {delivered: [{receiver: log}, {receiver: slack}, {receiver: pagerduty, alert_type: program_unresponsive, node: n1}]}
  - {at: 80s, ack: {alert_type: program_unresponsive, node: n1, by: ann}}
  - {at: 85s, expect: {does_not_fire: [{alert_type: node_failure}]}}
  - at: 8m
    every:
      from: 90s
      until: 8m
      step: 15s
      send:
      - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: fail, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
      - {type: health_check, node: n1, labels: {job: node}, check_name: node, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
      - {type: health_check, node: n1, labels: {job: redis}, check_name: redis, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
    expect: {delivered: []}
- name: so does a target of a Prometheus
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: pass, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
    - {type: health_check, node: n1, labels: {job: node}, check_name: node, result: pass, ttl: 45s}
  - at: 15s
    send:
    - {type: health_check, node: n1, labels: {job: node}, check_name: node, result: pass, ttl: 45s}
    - {type: health_check, node: n1, labels: {job: redis}, check_name: redis, result: fail, ttl: 45s}
  - {at: 25s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: shop}, ttl: 1h}}
  - at: 75s
    every:
      from: 30s
      until: 75s
      step: 15s
      send:
      - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: fail, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
      - {type: health_check, node: n1, labels: {job: node}, check_name: node, result: pass, ttl: 45s}
      - {type: health_check, node: n1, labels: {job: redis}, check_name: redis, result: fail, ttl: 45s}
    expect: {delivered: [{receiver: log}, {receiver: slack}, {receiver: pagerduty, alert_type: program_unresponsive, node: n1}]}
  - {at: 80s, ack: {alert_type: program_unresponsive, node: n1, by: ann}}
  - {at: 85s, expect: {does_not_fire: [{alert_type: node_failure}]}}
  - at: 8m
    every:
      from: 90s
      until: 8m
      step: 15s
      send:
      - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: fail, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
      - {type: health_check, node: n1, labels: {job: node}, check_name: node, result: pass, ttl: 45s}
      - {type: health_check, node: n1, labels: {job: redis}, check_name: redis, result: fail, ttl: 45s}
    expect: {delivered: []}
- name: RabbitMQ, which serves its own metrics, is named by the page about its site
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: pass, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
    - {type: metric, node: n1, labels: {job: rabbitmq}, name: rabbitmq_erlang_uptime_seconds, value: 1, ttl: 45s}
    - {type: health_check, node: n1, labels: {job: node}, check_name: node, result: pass, ttl: 45s, details: {url: "http://n1"}}
  - at: 15s
    send:
    - {type: health_check, node: n1, labels: {job: node}, check_name: node, result: pass, ttl: 45s, details: {url: "http://n1"}}
    - {type: health_check, node: n1, labels: {job: rabbitmq}, check_name: rabbitmq, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
  - {at: 25s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: shop}, ttl: 1h}}
  - at: 75s
    every:
      from: 30s
      until: 75s
      step: 15s
      send:
      - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: fail, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
      - {type: health_check, node: n1, labels: {job: node}, check_name: node, result: pass, ttl: 45s, details: {url: "http://n1"}}
      - {type: health_check, node: n1, labels: {job: rabbitmq}, check_name: rabbitmq, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
    expect: {delivered: [{receiver: log}, {receiver: slack}, {receiver: pagerduty, alert_type: component_unhealthy}]}
  - {at: 80s, ack: {alert_type: component_unhealthy, by: ann}}
  - {at: 85s, expect: {does_not_fire: [{alert_type: node_failure}]}}
  - at: 8m
    every:
      from: 90s
      until: 8m
      step: 15s
      send:
      - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: fail, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
      - {type: health_check, node: n1, labels: {job: node}, check_name: node, result: pass, ttl: 45s, details: {url: "http://n1"}}
      - {type: health_check, node: n1, labels: {job: rabbitmq}, check_name: rabbitmq, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
    expect: {delivered: []}
- name: a hang that shows only after the page about its site is named, and rings nobody who has acknowledged that
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: pass, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
    - {type: metric, node: n1, labels: {job: redis}, name: redis_up, value: 1}
  - {at: 20s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: shop}, ttl: 1h}}
  - {at: 30s, ack: {alert_type: component_unhealthy, by: ann}}
  - {at: 35s, expect: {fires: [{alert_type: component_unhealthy}]}}
  - at: 8m
    every:
      from: 40s
      until: 8m
      step: 20s
      send:
      - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: fail, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
      - {type: health_check, node: n1, labels: {job: redis}, check_name: redis, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
    expect:
      # a quiet message with the cause, and the warning; PagerDuty gets nothing
      delivered: [{receiver: log}, {receiver: slack, alert_type: component_unhealthy}, {receiver: log}, {receiver: slack, severity: warning}]
- name: slow exporters beside a healthy site only warn, also when that site fails much later
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: pass, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
    - {type: metric, node: n1, labels: {job: redis}, name: redis_up, value: 1}
    - {type: metric, node: n1, labels: {job: apache}, name: apache_up, value: 1}
  - at: 8m
    every:
      from: 15s
      until: 8m
      step: 15s
      send:
      - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: pass, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
      - {type: health_check, node: n1, labels: {job: redis}, check_name: redis, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
      - {type: health_check, node: n1, labels: {job: apache}, check_name: apache, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
      - {type: health_check, node: n1, labels: {job: memcached, instance: "n1:9150"}, check_name: memcached, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
      - {type: health_check, node: n1, labels: {job: node}, check_name: node, result: pass, ttl: 45s, details: {url: "http://n1"}}
      - {type: health_check, node: n2, labels: {job: node}, check_name: node, result: timeout, ttl: 45s, details: {url: "http://n2", node_connection: accepted}}
      - {type: health_check, node: n2, labels: {job: app}, check_name: app, result: pass, ttl: 45s, details: {url: "http://n2"}}
    expect: {fires: [{alert_type: program_unresponsive, subject: "n1/redis{job=redis}", severity: warning}], does_not_fire: [{alert_type: program_unresponsive, severity: critical}]}
  - {at: 8m, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: shop}, ttl: 1h}}
  - at: 15m
    every:
      from: 495s
      until: 15m
      step: 15s
      send:
      - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: fail, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
      - {type: health_check, node: n1, labels: {job: redis}, check_name: redis, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
      - {type: health_check, node: n1, labels: {job: apache}, check_name: apache, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
      - {type: health_check, node: n1, labels: {job: memcached, instance: "n1:9150"}, check_name: memcached, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
      - {type: health_check, node: n1, labels: {job: node}, check_name: node, result: pass, ttl: 45s, details: {url: "http://n1"}}
      - {type: health_check, node: n2, labels: {job: node}, check_name: node, result: timeout, ttl: 45s, details: {url: "http://n2", node_connection: accepted}}
      - {type: health_check, node: n2, labels: {job: app}, check_name: app, result: pass, ttl: 45s, details: {url: "http://n2"}}
    expect: {does_not_fire: [{alert_type: program_unresponsive, severity: critical}]}
- name: a site that works excuses neither a mail server, nor a worker, nor an error
  timeline:
  - at: 0s
    send:
    - {type: metric, node: n1, labels: {job: postfix}, name: postfix_up, value: 1}
    - {type: metric, node: n1, labels: {job: redis}, name: redis_up, value: 1}
  - at: 6m
    every:
      from: 15s
      until: 6m
      step: 15s
      send:
      - {type: health_check, node: n1, check_name: shop, result: pass, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
      - {type: health_check, node: n1, labels: {job: node}, check_name: node, result: pass, ttl: 45s, details: {url: "http://n1"}}
      - {type: health_check, node: n1, labels: {job: postfix}, check_name: postfix, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
      - {type: health_check, node: n1, labels: {job: worker}, check_name: worker, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
      - {type: health_check, node: n1, labels: {job: redis}, check_name: redis, result: fail, error: "it returned status 500", ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
    expect:
      fires:
      - {alert_type: program_unresponsive, subject: "n1/postfix{job=postfix}", severity: critical}
      - {alert_type: program_unresponsive, subject: "n1/worker{job=worker}", severity: critical}
      - {alert_type: program_unresponsive, subject: "n1/redis{job=redis}", severity: critical}
- name: a site works without its queue, so Kafka still pages
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: pass, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
    - {type: metric, node: n1, labels: {job: kafka}, name: kafka_brokers, value: 1}
  - at: 2m
    every:
      from: 15s
      until: 2m
      step: 15s
      send:
      - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: pass, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
      - {type: health_check, node: n1, labels: {job: kafka}, check_name: kafka, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
    expect: {fires: [{alert_type: program_unresponsive, severity: critical}]}
- name: a standby that hangs pages although its site works with the primary
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: pass, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
    - {type: metric, node: n2, labels: {job: postgres}, name: pg_up, value: 1}
  - at: 6m
    every:
      from: 15s
      until: 6m
      step: 15s
      send:
      - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: pass, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
      - {type: health_check, node: n1, labels: {job: postgres}, check_name: postgres, result: pass, ttl: 45s, details: {url: "http://n1"}}
      - {type: health_check, node: n2, labels: {job: postgres}, check_name: postgres, result: timeout, ttl: 45s, details: {url: "http://n2", node_connection: accepted}}
    expect: {fires: [{alert_type: program_unresponsive, node: n2, severity: critical}]}
- name: a machine that hangs beside a healthy site keeps its own alerts
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: pass, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
    - {type: health_check, node: n1, labels: {job: node}, check_name: node, result: pass, ttl: 45s, details: {url: "http://n1"}}
  - at: 8m
    every:
      from: 15s
      until: 8m
      step: 15s
      send:
      - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: pass, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
      - {type: health_check, node: n1, labels: {job: node}, check_name: node, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
    expect: {fires: [{alert_type: node_silent, severity: critical}], does_not_fire: [{alert_type: program_unresponsive}]}
