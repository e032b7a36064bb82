# somebody off the route is informed: ops-a-phone gets "resolved HighErrorRate n5{team=db}" at 04:55 (back to normal)
seed: 1393815
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: db, env: test, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 360}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5160
events:
- Firing: {span: 03:39:55-04:11:55, name: HighErrorRate, node: n5, labels: {instance: n5:8001, job: service-8001, severity: critical, team: db}}
- Outage: {span: 03:41:53-04:04:55, nodes: [n5]}
- Firing: {span: 03:47:01-04:05:25, name: QueueStuck, node: n5, labels: {instance: n5:8034, job: service-8034, severity: warning, team: shop}}
- QuietHours: {span: 03:58:00-04:55:00, person: ops-a}
- Edit: {span: 04:00:58, rows: [{labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall, db-lead], steps: [], groupWait: 30, groupBy: "", unless: []}]}
