# somebody off the route is informed: ops-b-phone gets "resolved QueueStuck n12{team=db}" at 03:42:05 (back to normal)
seed: 1415948
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n12, team: web, env: prod, place: sw8}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:06:00-03:41:00, receivers: [db-chat, db-oncall], steps: [{to: [db-chat], after: 300, every: 300}], groupWait: 30, continues: true, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:41:00-13:41:00, receivers: [noc, db-oncall], steps: [{to: [noc], after: 1620, every: 1620}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 420}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1980
events:
- QuietHours: {span: 03:00:00-03:49:00, person: ops-a}
- Outage: {span: 03:06:45-03:41:35, nodes: [n12]}
- Firing: {span: 03:10:13-03:42:05, name: QueueStuck, node: n12, labels: {instance: n12:8053, job: service-8053, severity: critical, team: db}}
