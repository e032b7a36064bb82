description: a silent cluster pages, also if it has died while Tocsin was down
cases:
- name: a silent cluster pages until a node reports, also across a restart
  timeline:
  - at: 0s
    send: [{type: cluster_health, status: healthy, ttl: 50s}, {type: metric, node: es1, name: exesdb_members, value: 3, ttl: 50s}]
  - at: 90s
    expect: {alerts: [{alert_type: exesdb_silent, state: firing, severity: critical}, {alert_type: node_silent}]}
  - at: 100s
    restart: true
  - at: 5m
    expect: {notifications: []}
  - at: 5m10s
    send: [{type: cluster_health, status: healthy, ttl: 50s}, {type: metric, node: es1, name: exesdb_members, value: 3, ttl: 50s}]
  - at: 5m50s
    expect: {alerts: [{alert_type: exesdb_silent, state: resolved}, {alert_type: node_silent, state: resolved}]}
- name: expired readings alone do not page, as after a pause of Tocsin
  timeline:
  - at: 0s
    send:
    - {type: cluster_health, status: healthy, ttl: 50s}
    - {type: metric, node: es1, name: exesdb_members, value: 3, ttl: 50s}
    - {type: component_health, node: es1, component: khepri_store, status: healthy, ttl: 2m}
  - at: 90s
    expect: {alerts: []}
- name: a power cut of the cluster and Tocsin is one page, which ends although a node stays away
  interval: 10s
  series:
    exesdb_members{node=es1}: 3x2 _x21 3x30
    exesdb_members{node=es2}: 3x2 _x21 3x30
    exesdb_members{node=es3}: 3x2
  timeline:
  - at: 25s
    restart: true
  - at: 80s
    expect: {alerts: []}
  - at: 3m
    expect:
      notifications:
      - {receiver: log, alert_type: exesdb_silent}
      - {receiver: slack, alert_type: exesdb_silent}
      - {receiver: pagerduty, alert_type: exesdb_silent}
  - at: 6m
    expect:
      alerts:
      - {alert_type: exesdb_silent, state: resolved}
      - {alert_type: nodes_silent, state: resolved}
      - {alert_type: node_silent, node: es1, state: resolved}
      - {alert_type: node_silent, node: es2, state: resolved}
- name: an ordinary restart does not page, even if one node was silent before
  interval: 10s
  series:
    exesdb_members{node=es1}: 3x12 _x4 3x20
    exesdb_members{node=es2}: 3x2
  timeline:
  - at: 2m
    expect: {alerts: [{alert_type: node_silent, node: es2}]}
  - at: 125s
    restart: true
  - at: 5m
    expect: {alerts: []}
- name: a forwarder without a store warns, but not one whose store starts late
  series:
    exesdb_stores{node=es1}: 0x3 1x3
    exesdb_stores{node=es2}: 0 1x6
  timeline:
  - at: 3m
    expect:
      alerts:
      - alert_type: exesdb_no_store
        node: es1
        severity: warning
        message: 'the forwarder finds no store to watch: name yours with its option stores: [:my_store]'
  - at: 5m
    expect: {alerts: [{alert_type: exesdb_no_store, state: resolved}]}
