# A person has heard of a cause for a warning, and is paged again for a critical consequence.
seed: 253
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 3000
events:
- QuietHours: {span: 03:00:00-03:31:00, person: shop-a}
- Takeover: {span: 03:21:31-03:55:31, rota: db-oncall, person: shop-a}
- Outage: {span: 03:21:45-04:01:44, nodes: [n3]}
- Firing: {span: 03:29:38-04:02:14, name: QueueStuck, node: n3, labels: {instance: n3:8037, job: service-8037, severity: warning, team: db}}
- Firing: {span: 03:36:45-04:02:14, name: QueueStuck, node: n3, labels: {instance: n3:8038, job: service-8038, severity: critical, team: db}}
