# A switch that was silenced by its button fails again, and does not escalate.
seed: 810824
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: n6, team: db, env: prod, place: sw2}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 300}, {to: [db-lead], after: 720, every: 960}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 300}, {to: [shop-oncall, shop-lead], after: 1200}], groupBy: "", unless: []}
  windows: []
  handover: 1740
events:
- Outage: {span: 03:27:25-03:38:49, nodes: [n4, n6]}
- Outage: {span: 03:28:59-03:48:33, nodes: [site1]}
- LayerFault: {span: 03:29:32-03:48:07, node: n2, layer: PROXY}
- Press: {span: 03:31:54, silences: true, choice: 977}
- Chosen: {span: 03:31:54, receiver: slack, alert: "nodes_unreachable switch sw2"}
- Outage: {span: 03:47:10-04:24:57, nodes: [n4, n6]}
