# An alert of Prometheus holds back the likely cause of a site, and its acknowledgement covers that site.
seed: 1326842
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw7}
  - {name: n4, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 360}, {to: [manager], after: 720}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3720
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4]}
- LayerFault: {span: 03:22:09-03:54:43, node: n1, layer: PROBE}
- LayerFault: {span: 03:22:43-03:43:48, node: n4, layer: PROBE}
- LostExporter: {span: 03:29:14-04:04:10, node: n4, prometheus: true}
- Answer: {span: 03:42:55, choice: 118}
- Chosen: {span: 03:42:55, receiver: manager-phone, alert: "InstanceDown n4{team=db}"}
- Edit: {span: 03:42:56, rows: []}
