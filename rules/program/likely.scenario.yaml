description: programs that hang together below a site are one page
cases:
- name: workers that wait for a frozen Redis on another machine add no page
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: pass, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
    - {type: metric, node: n1, labels: {job: redis}, name: redis_up, value: 1}
    - {type: metric, node: n2, labels: {job: php}, name: phpfpm_up, value: 1}
  - at: 15s
    send:
    - {type: health_check, node: n1, labels: {job: redis}, check_name: redis, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
    - {type: health_check, node: n2, labels: {job: php}, check_name: php, result: timeout, ttl: 45s, details: {url: "http://n2", node_connection: accepted}}
  - {at: 25s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: shop}, ttl: 1h}}
  - at: 75s
    every:
      from: 30s
      until: 75s
      step: 15s
      send:
      - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: fail, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
      - {type: health_check, node: n1, labels: {job: redis}, check_name: redis, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
      - {type: health_check, node: n2, labels: {job: php}, check_name: php, result: timeout, ttl: 45s, details: {url: "http://n2", node_connection: accepted}}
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
      - {type: health_check, node: n1, labels: {job: redis}, check_name: redis, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
      - {type: health_check, node: n2, labels: {job: php}, check_name: php, result: timeout, ttl: 45s, details: {url: "http://n2", node_connection: accepted}}
    expect: {delivered: []}
- name: two servers whose workers hang are one page
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: pass, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
    - {type: metric, node: n1, labels: {job: php}, name: phpfpm_up, value: 1}
    - {type: metric, node: n2, labels: {job: php}, name: phpfpm_up, value: 1}
  - at: 15s
    send:
    - {type: health_check, node: n1, labels: {job: php}, check_name: php, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
    - {type: health_check, node: n2, labels: {job: php}, check_name: php, result: timeout, ttl: 45s, details: {url: "http://n2", node_connection: accepted}}
  - {at: 25s, send: {type: component_health, node: shop, component: site, status: unhealthy, details: {check: shop}, ttl: 1h}}
  - at: 75s
    every:
      from: 30s
      until: 75s
      step: 15s
      send:
      - {type: health_check, node: shop, labels: {depends_on: "n1,n2"}, check_name: shop, result: fail, ttl: 45s, details: {url: "https://shop", answered_by_node: true}}
      - {type: health_check, node: n1, labels: {job: php}, check_name: php, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
      - {type: health_check, node: n2, labels: {job: php}, check_name: php, result: timeout, ttl: 45s, details: {url: "http://n2", node_connection: accepted}}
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
      - {type: health_check, node: n1, labels: {job: php}, check_name: php, result: timeout, ttl: 45s, details: {url: "http://n1", node_connection: accepted}}
      - {type: health_check, node: n2, labels: {job: php}, check_name: php, result: timeout, ttl: 45s, details: {url: "http://n2", node_connection: accepted}}
    expect: {delivered: []}
