# A team passes to another cause after its hours have begun again, and goes on with the second level of the default escalation.
seed: 813587
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: db, env: test, place: sw1}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:36:00-27:34:00, receivers: [db-chat], groupWait: 120, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 360}, {to: [oncall, manager], after: 1080}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 840
events:
- LayerFault: {span: 03:26:40-03:49:11, node: n2, layer: PROBE}
- Outage: {span: 03:28:39-03:41:56, nodes: [site1, n2]}
- Outage: {span: 03:30:42-03:48:49, nodes: [n3]}
- Firing: {span: 03:32:43-03:55:49, name: AppServerDown, node: n3, labels: {instance: n3:8003, job: service-8003, severity: critical, team: db}}
