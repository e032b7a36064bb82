# a step is missed: n5 is dead, and oncall is not called by "oncall after 5m" from 03:33:05 to 03:39:05
seed: 1390076
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n5, team: shop, env: test, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 03:53:00-27:48:00, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 300}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3360
events:
- Outage: {span: 03:32:30-03:39:40, nodes: [n1, n5]}
- Outage: {span: 03:36:05-03:59:47, nodes: [n2]}
