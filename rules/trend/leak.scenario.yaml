description: a leak pages minutes before the end, and once; a sawtooth and a cache that fills do not
cases:
- name: a leak of 14 minutes pages four minutes before the end, and the limit adds nothing
  interval: 15s
  scraped:
    node_memory_MemTotal_bytes{node=n1, job=node}: 1000x144
    node_memory_MemAvailable_bytes{node=n1, job=node}: 500x79 500-9x55 500x8
  timeline:
  - {at: 29m, expect: {alerts: []}}
  - {at: 30m, expect: {alerts: [{alert_type: memory_leak, severity: critical, message: "memory is running out: 85 % in use, and about 5 minutes left"}], delivered: [{receiver: log}, {receiver: slack}, {receiver: pagerduty}]}}
  - {at: 33m45s, expect: {delivered: []}}
  - {at: 35m, expect: {alerts: [{alert_type: memory_leak, state: resolved}, {alert_type: memory_usage, state: resolved}]}}
- name: a leak of an hour pages a quarter of an hour before, also if it is read once a minute
  interval: 1m
  scraped:
    node_memory_MemTotal_bytes{node=n1, job=node}: 1000x80
    node_memory_MemAvailable_bytes{node=n1, job=node}: 500x19 500-8x60
  timeline:
  - {at: 65m, expect: {does_not_fire: [{alert_type: memory_leak}]}}
  - {at: 70m, expect: {fires: [{alert_type: memory_leak, severity: critical}]}}
- name: a pause of the leak does not ring again
  interval: 15s
  scraped:
    node_memory_MemTotal_bytes{node=n1, job=node}: 1000x142
    node_memory_MemAvailable_bytes{node=n1, job=node}: 500x79 500-9x41 131x5 131-9x14
  timeline:
  - {at: 30m, expect: {delivered: [{receiver: log}, {receiver: slack}, {receiver: pagerduty}]}}
  - {at: 34m50s, expect: {delivered: []}}
- name: a leak that comes back after the kill pages as early
  interval: 30s
  scraped:
    node_memory_MemTotal_bytes{node=n1, job=node}: 1000x115
    node_memory_MemAvailable_bytes{node=n1, job=node}: 500x39 500-18x27 500x19 500-18x27
  timeline:
  - {at: 36m, expect: {fires: [{alert_type: memory_leak}]}}
  - {at: 54m30s, expect: {fires: [{alert_type: memory_leak, severity: critical}]}}
- name: a buffer pool that fills as fast, and levels off at 84 %, is quiet
  interval: 15s
  scraped:
    node_memory_MemTotal_bytes{node=n1, job=node}: 1000x181
    node_memory_MemAvailable_bytes{node=n1, job=node}: 700x79 700-9x60 160x40
  timeline:
  - {at: 45m, expect: {alerts: []}}
- name: a cache that slows down on its way to 89 % only warns
  interval: 1m
  scraped:
    node_memory_MemTotal_bytes{node=n1, job=node}: 1000x43
    node_memory_MemAvailable_bytes{node=n1, job=node}: 500x19 500-60x4 210 175 150 135 125 118 114 112 110x10
  timeline:
  - {at: 42m, expect: {does_not_fire: [{alert_type: memory_leak}]}}
- name: so does a job that takes 90 % at once
  interval: 1m
  scraped:
    node_memory_MemTotal_bytes{node=n1, job=node}: 1000x35
    node_memory_MemAvailable_bytes{node=n1, job=node}: 500x19 100x15
  timeline:
  - {at: 35m, expect: {does_not_fire: [{alert_type: memory_leak}]}}
- name: a sawtooth that reaches 90 % does not page
  interval: 30s
  scraped:
    node_memory_MemTotal_bytes{node=n1, job=node}: 1000x103
    node_memory_MemAvailable_bytes{node=n1, job=node}: 400-15x20 400-15x20 400-16x19 400-15x20 400-15x20
  timeline:
  - {at: 51m, expect: {does_not_fire: [{alert_type: memory_leak}]}}
- name: nor does a job that went as high last night
  interval: 1m
  scraped:
    node_memory_MemTotal_bytes{node=n1, job=node}: 1000x1457
    node_memory_MemAvailable_bytes{node=n1, job=node}: 500-40x10 500x1429 500-40x10 500x5
  timeline:
  - {at: 1456m, expect: {does_not_fire: [{alert_type: memory_leak}]}}
- name: the memory of a container only warns
  interval: 30s
  scraped:
    container_memory_rss{node=n1, name=shop}: 500x39 500+18x27 1000x19 300x9
    container_spec_memory_limit_bytes{node=n1, name=shop}: 1000x97
  timeline:
  - {at: 29m, expect: {alerts: []}}
  - {at: 30m30s, ack: {alert_type: container_leak, by: ann}, expect: {alerts: [{alert_type: container_leak, severity: warning, message: "the container shop is running out of memory: 88 % in use, and about 4 minutes left"}]}}
  - {at: 43m, expect: {delivered: []}}
  - {at: 48m, expect: {alerts: [{alert_type: container_leak, state: resolved}, {alert_type: container_memory, state: resolved}]}}
- name: the descriptors of a machine page
  interval: 30s
  scraped:
    node_filefd_allocated{node=n1}: 500x39 500+18x27 1000x19 300x9
    node_filefd_maximum{node=n1}: 1000x97
  timeline:
  - {at: 29m, expect: {alerts: []}}
  - {at: 30m30s, ack: {alert_type: descriptor_leak, by: ann}, expect: {alerts: [{alert_type: descriptor_leak, severity: critical, message: "file descriptors are running out: 88 % in use, and about 4 minutes left"}]}}
  - {at: 43m, expect: {delivered: []}}
  - {at: 48m, expect: {alerts: [{alert_type: descriptor_leak, state: resolved}, {alert_type: linux_descriptors, state: resolved}]}}
- name: those of a process page, and that page stays while all are taken
  interval: 30s
  scraped:
    process_open_fds{node=n1}: 500x39 500+18x27 1000x19 300x9
    process_max_fds{node=n1}: 1000x97
  timeline:
  - {at: 29m, expect: {alerts: []}}
  - {at: 30m30s, ack: {alert_type: descriptor_leak, by: ann}, expect: {alerts: [{alert_type: descriptor_leak, severity: critical, message: "the process of the job app is running out of file descriptors: 88 % in use, and about 4 minutes left"}]}}
  - {at: 43m, expect: {delivered: []}}
  - {at: 48m, expect: {alerts: [{alert_type: descriptor_leak, state: resolved}, {alert_type: linux_process_descriptors, state: resolved}]}}
- name: so do those of a Java application
  interval: 30s
  scraped:
    process_files_open_files{node=n1}: 500x39 500+18x27 1000x19 300x9
    process_files_max_files{node=n1}: 1000x97
  timeline:
  - {at: 29m, expect: {alerts: []}}
  - {at: 30m30s, ack: {alert_type: descriptor_leak, by: ann}, expect: {alerts: [{alert_type: descriptor_leak, severity: critical}]}}
  - {at: 43m, expect: {delivered: []}}
  - {at: 48m, expect: {alerts: [{alert_type: descriptor_leak, state: resolved}, {alert_type: jvm_descriptors, state: resolved}]}}
- name: RabbitMQ pages before it refuses connections at 90 %
  interval: 30s
  scraped:
    rabbitmq_process_open_fds{node=n1}: 400x39 400+18x27 900x19 300x9
    rabbitmq_process_max_fds{node=n1}: 1000x97
  timeline:
  - {at: 29m, expect: {alerts: []}}
  - {at: 30m30s, ack: {alert_type: descriptor_leak, by: ann}, expect: {alerts: [{alert_type: descriptor_leak, severity: critical}]}}
  - {at: 43m, expect: {delivered: []}}
  - {at: 48m, expect: {alerts: [{alert_type: descriptor_leak, state: resolved}, {alert_type: rabbitmq_descriptors, state: resolved}]}}
- name: a forecast adds no page to that of its limit
  timeline:
  - {at: 0s, send: {type: resource_usage, node: n1, resource_type: memory, usage_percent: 97, ttl: 1h}}
  - {at: 1m, expect: {fires: [{alert_type: memory_usage}]}}
  - at: 2m
    send: {type: system_alert, node: n1, alert_type: memory_leak, severity: critical, message: memory is running out, ttl: 1h}
    expect: {alerts: [{alert_type: memory_leak, not_told: consequence of memory_usage n1}]}
