# somebody off the route is informed: shop-b/sms gets "resolved QueueStuck n4{team=db}" at 04:02:04 (back to normal)
seed: 1346250
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:21:00-03:38:00, receivers: [db-chat, db-lead], steps: [{to: [db-chat], after: 720, every: 720}], groupWait: 120, continues: true, groupBy: none, unless: [], zone: America/Los_Angeles}
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 03:49:00-27:36:00, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 300}, {to: [shop-lead], after: 1500}], groupWait: 30, groupBy: switch, unless: []}
  windows: []
  handover: 1860
events:
- ContactMethod: {span: 03:00:00, receiver: shop-b/sms, every: 360}
- Outage: {span: 03:31:46-04:01:34, nodes: [n4]}
- Firing: {span: 03:37:03-04:02:04, name: QueueStuck, node: n4, labels: {instance: n4:8041, job: service-8041, severity: critical, team: db}}
- Takeover: {span: 03:45:59-04:14:59, rota: shop-oncall, person: ops-a}
