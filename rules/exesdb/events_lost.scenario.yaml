description: a store that begins again on all its members pages until a person resolves the alert
cases:
- name: all members restart empty, the alert outlasts new writes and a restart, and a second loss pages again
  interval: 5s
  series:
    exesdb_streams{node=es1, store=orders}: 3x7 _ 0x1 1x90
    exesdb_commit_index{node=es1, store=orders}: 230x7 _ 8 30+10x49 9x20
    exesdb_commit_index{node=es2, store=orders}: 230x7 _ 8 2 40+10x48 9x20
    exesdb_commit_index{node=es3, store=orders}: 230x8 _ 30+10x49 9x20
  timeline:
  - at: 70s
    expect:
      alerts:
      - alert_type: exesdb_events_lost
        severity: critical
        message: 'the store orders has lost events: it has begun again on all its members, after 230 commits'
      notifications: [{receiver: log}, {receiver: slack}, {receiver: pagerduty}]
  - at: 100s
    restart: true
  - at: 4m
    expect: {notifications: []}
  - at: 4m1s
    resolve: {alert_type: exesdb_events_lost, by: ann}
  - at: 4m50s
    expect: {alerts: [{alert_type: exesdb_events_lost, state: resolved}]}
  - at: 5m30s
    expect: {alerts: [{alert_type: exesdb_events_lost, state: firing}]}
- name: the alert escalates, and is still open after two days
  interval: 10m
  series:
    exesdb_streams{node=es1, store=orders}: 3 0x300
    exesdb_commit_index{node=es1, store=orders}: 230 8+1x300
  timeline:
  - at: 20m
    expect: {escalations: [{level: 1}]}
  - at: 21m
    ack: {alert_type: exesdb_events_lost, by: ann, for: 3d}
    expect: {alerts: [{alert_type: exesdb_events_lost, state: acknowledged}]}
  - at: 49h
    expect: {alerts: []}
- name: Tocsin remembers the index over its own restart, and a resolved loss stays resolved
  interval: 5s
  series:
    exesdb_streams{node=es1, store=orders}: 3x2 _x6 0x60
    exesdb_commit_index{node=es1, store=orders}: 230x2 _x6 8x60
  timeline:
  - at: 20s
    restart: true
  - at: 70s
    expect: {alerts: [{alert_type: exesdb_events_lost, state: firing}]}
  - at: 71s
    resolve: {alert_type: exesdb_events_lost, by: ann}
  - at: 5m
    expect: {alerts: [{alert_type: exesdb_events_lost, state: resolved}]}
- name: the members return empty under other names
  interval: 5s
  series:
    exesdb_streams{node=es1, store=orders}: 3x2
    exesdb_commit_index{node=es1, store=orders}: 230x2
    exesdb_commit_index{node=es4, store=orders}: _x3 8x20
    exesdb_commit_index{node=es5, store=orders}: _x3 8x20
  timeline:
  - at: 16s
    expect: {alerts: [{alert_type: exesdb_events_lost, state: pending}], notifications: []}
  - at: 36s
    expect: {alerts: [{alert_type: exesdb_events_lost, state: firing}, {alert_type: node_silent, node: es1}]}
- name: a cluster that was stopped for a weekend pages when it is back, although Tocsin has restarted
  interval: 1h
  series:
    exesdb_streams{node=es1, store=orders}: 3x1 _x62 0x1
    exesdb_commit_index{node=es1, store=orders}: 230x1 _x62 8x1
  timeline:
  - at: 40h
    restart: true
  - at: 63h
    expect: {alerts: [{alert_type: node_silent, state: resolved}]}
  - at: 64h1s
    expect: {alerts: [{alert_type: exesdb_events_lost, state: pending}], notifications: []}
  - at: 64h21s
    expect: {alerts: [{alert_type: exesdb_events_lost, state: firing, severity: critical}]}
- name: so does one that is back under other names, whereas a store that has kept its events does not
  interval: 1h
  series:
    exesdb_streams{node=es1, store=orders}: 3x1
    exesdb_commit_index{node=es1, store=orders}: 230x1
    exesdb_streams{node=es4, store=orders}: _x64 0x1
    exesdb_commit_index{node=es4, store=orders}: _x64 8x1
    exesdb_streams{node=es1, store=users}: 3x1 _x62 3x1
    exesdb_commit_index{node=es1, store=users}: 90x1 _x62 91x1
  timeline:
  - at: 63h
    expect: {alerts: [{alert_type: node_silent, state: resolved}]}
  - at: 64h21s
    expect: {alerts: [{alert_type: exesdb_events_lost, subject: orders, state: firing, severity: critical}]}
- name: the alert outlasts its node, which was transient
  interval: 1h
  series:
    exesdb_streams{node=es1, store=orders}: 3 0
    exesdb_commit_index{node=es1, store=orders}: 230 8
  timeline:
  - at: 61m
    ack: {alert_type: exesdb_events_lost, by: ann, for: 7d}
    expect: {alerts: [{alert_type: exesdb_events_lost, state: acknowledged}]}
  - at: 62m
    send: {type: node_gone, node: es1}
  - at: 20h
    expect: {alerts: []}
- name: the alert outlasts a cluster that is switched off, but only for a day
  interval: 1h
  series:
    exesdb_streams{node=es1, store=orders}: 3 0
    exesdb_commit_index{node=es1, store=orders}: 230 8
  timeline:
  - at: 61m
    ack: {alert_type: exesdb_events_lost, by: ann, for: 7d}
    expect: {alerts: [{alert_type: exesdb_events_lost, state: acknowledged}]}
  - at: 24h
    expect: {alerts: [{alert_type: node_silent}]}
  - at: 26h
    expect: {alerts: [{alert_type: exesdb_events_lost, state: resolved}, {alert_type: node_silent, state: resolved}]}
- name: a transient node returns empty after it was forgotten
  interval: 10s
  series:
    exesdb_streams{node=es1, store=orders}: 3x1 _x3 0x9
    exesdb_commit_index{node=es1, store=orders}: 230x1 _x3 8x9
  timeline:
  - at: 25s
    send: {type: node_gone, node: es1}
  - at: 75s
    expect: {alerts: [{alert_type: exesdb_events_lost, state: firing}]}
- name: the pending alert keeps the former index over a reload and a restart
  interval: 5s
  series:
    exesdb_streams{node=es1, store=orders}: 3x2 0x20
    exesdb_commit_index{node=es1, store=orders}: 230x2 8+1x20
  timeline:
  - at: 21s
    routes: |
      labels,receivers
      team=db,log
  - at: 26s
    restart: true
  - at: 41s
    expect:
      alerts:
      - alert_type: exesdb_events_lost
        state: firing
        message: 'the store orders has lost events: it has begun again on all its members, after 230 commits'
- name: Tocsin restarts while one member returns empty
  interval: 5s
  series:
    exesdb_streams{node=es1, store=orders}: 3x30
    exesdb_commit_index{node=es1, store=orders}: 230x2 8x9 230x17
    exesdb_commit_index{node=es2, store=orders}: 230x30
  timeline:
  - at: 16s
    restart: true
  - at: 2m
    expect: {notifications: []}
- name: one member after the other returns empty and catches up slowly, a new one joins, and all streams are deleted
  interval: 5s
  series:
    exesdb_streams{node=es1, store=orders}: 3x40 0x20
    exesdb_commit_index{node=es1, store=orders}: 230x2 _ 8x9 230x50
    exesdb_commit_index{node=es2, store=orders}: 230x16 _ 8x9 230x40
    exesdb_commit_index{node=es4, store=orders}: _x30 8x9 230x30
  timeline:
  - at: 5m
    expect: {notifications: []}
- name: a store that never had events loses none
  interval: 5s
  series:
    exesdb_streams{node=es1, store=orders}: 0x20
    exesdb_commit_index{node=es1, store=orders}: 60x2 8x20
  timeline:
  - at: 90s
    expect: {notifications: []}
