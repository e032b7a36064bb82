description: a failing scrape of RabbitMQ pages in place of the failed check
cases:
- name: fires when the readings have expired, and resolves
  series:
    node_load1{node=n1}: 1x5
  timeline:
  - at: 0s
    send: {type: metric, node: n1, labels: {job: rabbitmq, instance: "n1:9001"}, name: rabbitmq_erlang_uptime_seconds, value: 1}
  - at: 15s
    send: {type: health_check, node: n1, labels: {job: rabbitmq, instance: "n1:9001"}, check_name: rabbitmq, result: fail, ttl: 5m, details: {node_connection: refused}}
  - {at: 50s, expect: {alerts: []}}
  - {at: 70s, expect: {alerts: [{alert_type: rabbitmq_down, state: firing, severity: critical}]}}
  - at: 2m
    send:
    - {type: metric, node: n1, labels: {job: rabbitmq, instance: "n1:9001"}, name: rabbitmq_erlang_uptime_seconds, value: 1}
    - {type: health_check, node: n1, labels: {job: rabbitmq, instance: "n1:9001"}, check_name: rabbitmq, result: pass}
  - {at: 2m40s, expect: {alerts: [{alert_type: rabbitmq_down, state: resolved}]}}
- name: the page about a site names a RabbitMQ that has just begun to hang
  timeline:
  - at: 0s
    send:
    - {type: metric, node: n1, labels: {job: rabbitmq}, name: rabbitmq_erlang_uptime_seconds, value: 1}
    - {type: metric, node: shop, name: certificate_days_left, value: 60, labels: {depends_on: n1}}
  - {at: 15s, send: {type: health_check, node: n1, labels: {job: rabbitmq}, check_name: rabbitmq, result: timeout, details: {node_connection: accepted}}}
  - at: 25s
    send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: site}}
    expect: {alerts: [{alert_type: component_unhealthy, likely_cause: RabbitMQ is down on n1}]}
