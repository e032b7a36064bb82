# The leader of a group is acknowledged. The others escalate by the steps of their new leader.
seed: 20018
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 3780
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n3, unknown]}
- Edit: {span: 03:05:16, rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-oncall], after: 600}, {to: [shop-lead], after: 1080, every: 840}], groupWait: 30, groupBy: "", unless: []}]}
- Outage: {span: 03:22:51-04:07:03, nodes: [n3]}
- LayerFault: {span: 03:23:54-03:44:07, node: n1, layer: PROBE}
- LayerFault: {span: 03:25:16-03:44:07, node: n1, layer: PROXY}
- Press: {span: 03:29:21, choice: 615}
- Chosen: {span: 03:29:21, receiver: shop-chat, alert: "node_failure n3"}
