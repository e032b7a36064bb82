# a call is repeated: db-a/sms gets "fired nodes_unreachable switch sw1" at 03:45:17 (switch sw1 may be down: n4 and n5 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1392990
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: web, env: prod, place: sw1}
  - {name: n5, team: web, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], steps: [{to: [db-oncall], after: 300}, {to: [db-oncall, db-lead], after: 1260}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4200
events:
- ContactMethod: {span: 03:00:00, receiver: db-a/sms, every: 600}
- Outage: {span: 03:05:21-03:45:43, nodes: [n4, n5]}
- Firing: {span: 03:13:33-03:46:13, name: QueueStuck, node: n4, labels: {instance: n4:8036, job: service-8036, severity: warning, team: db}}
- QuietHours: {span: 03:22:00-03:50:00, person: db-a}
- Firing: {span: 03:45:17-04:28:42, name: AppServerDown, node: n5, labels: {instance: n5:8001, job: service-8001, severity: critical, team: db}}
