# a call is not due: shop-lead-phone gets "escalated nodes_unreachable switch sw1" at 03:45:26 (No acknowledgment after 19 minutes; to shop-lead, shop-oncall (shop-b))
seed: 930492
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: db, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw1}
  - {name: n7, team: shop, env: test, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 540
events:
- Outage: {span: 03:25:51-03:41:46, nodes: [n7]}
- Outage: {span: 03:26:41-04:10:02, nodes: [n5, n6]}
- Edit: {span: 03:39:57, rows: [{labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 540}, {to: [shop-oncall, shop-lead], after: 1140, every: 1020}], groupWait: 30, groupBy: "", unless: []}]}
