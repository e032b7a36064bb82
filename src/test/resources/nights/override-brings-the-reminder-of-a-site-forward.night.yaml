# a call is repeated: ops-a-call gets "fired component_unhealthy n1/site{env=prod, instance=n1:9100, job=node, switch=sw3}" at 03:40:01 (reminder: still not acknowledged)
seed: 1421544
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw3}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n5, team: web, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:16:00-03:35:00, receivers: [db-chat], groupBy: none, unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 180}, {to: [db-oncall, db-lead], after: 1500}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3240
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, every: 360}
- ContactMethod: {span: 03:00:00, receiver: ops-a-ownpager}
- LostExporter: {span: 03:18:25-03:36:25, node: n5}
- LayerFault: {span: 03:26:01-03:40:51, node: n1, layer: PROBE}
- LayerFault: {span: 03:26:23-03:42:17, node: n2, layer: PROXY}
- Answer: {span: 03:29:51, choice: 787}
- Chosen: {span: 03:29:51, receiver: ops-a-ownpager, alert: "node_silent n5"}
- Takeover: {span: 03:39:47-04:16:47, rota: db-oncall, person: web-lead}
