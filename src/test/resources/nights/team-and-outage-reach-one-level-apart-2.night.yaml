# a call is repeated: manager-phone gets "escalated nodes_down n10 and others" at 03:22 (No acknowledgment after 15 minutes; to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1308972
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw6}
  - {name: n7, team: shop, env: prod, place: sw1}
  - {name: n8, team: db, env: prod, place: sw3}
  - {name: n9, team: shop, env: prod, place: sw5}
  - {name: n10, team: db, env: test, place: sw1}
  - {name: n11, team: shop, env: test, place: sw4}
  - {name: n12, team: shop, env: prod, place: sw4}
  - {name: n13, team: db, env: prod, place: sw3}
  - {name: n14, team: db, env: prod, place: sw1}
  - {name: n15, team: db, env: prod, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 240}, {to: [db-lead], after: 840, every: 1020}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:12:00-03:58:00, receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1260
events:
- Outage: {span: 03:04:24-03:35:26, nodes: [n11, n7, n12, n2, n10]}
