# an acknowledged alert escalates: ops-b-phone gets "escalated node_failure n4" at 03:39:39 (No acknowledgment after 5 minutes; to oncall (ops-b))
seed: 1389392
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 420}, {to: [shop-oncall, shop-lead], after: 960, every: 960}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 300}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 420
events:
- Outage: {span: 03:13:34-03:14:52, nodes: [n4]}
- Outage: {span: 03:15:47-03:17:04, nodes: [n4]}
- Outage: {span: 03:18:07-03:19:21, nodes: [n4]}
- Outage: {span: 03:20:10-03:21:18, nodes: [n4]}
- Press: {span: 03:21:42, choice: 62}
- Chosen: {span: 03:21:42, receiver: noc, alert: "node_failure n4"}
- Outage: {span: 03:22:02-03:23:06, nodes: [n4]}
- Outage: {span: 03:34:04-04:11:22, nodes: [n4], prometheus: true}
