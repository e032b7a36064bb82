# a server of an outage is notified by itself: noc gets "fired node_failure n9" at 03:10:53 (n9 is down: nothing heard since 03:10 UTC, n9:9100 cannot be reached (back after 1m23s, so its escalation goes on) (escalated at once: No acknowledgment after 3 minutes (the problem comes and goes); to noc))
seed: 94
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: test, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw4}
  - {name: n7, team: db, env: prod, place: sw2}
  - {name: n9, team: shop, env: prod, place: sw6}
  - {name: n10, team: db, env: test, place: sw6}
  - {name: n11, team: shop, env: test, place: sw6}
  - {name: n12, team: db, env: prod, place: sw3}
  - {name: n13, team: db, env: prod, place: sw3}
  - {name: n14, team: shop, env: test, place: sw4}
  - {name: n15, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2820
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n3]}
- RulesAddSteps: {span: 03:00:00}
- Outage: {span: 03:07:07-03:09:00, nodes: [n9]}
- LayerFault: {span: 03:08:08-03:21:09, node: n3, layer: PROBE}
- Outage: {span: 03:10:18-03:11:18, nodes: [n3, n7, n13, n14, n9]}
