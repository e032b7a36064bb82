# a call is repeated: db-chat gets "escalated DatabaseOffline n5{team=shop}" at 03:42:51 (No acknowledgment after 21 minutes; to db-chat)
seed: 1334263
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n5, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-chat], after: 420, every: 420}], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 1560
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:08:55-03:47:55, name: DatabaseOffline, node: n5, labels: {instance: n5:9003, job: service-9003, severity: critical, team: shop}}
- Firing: {span: 03:21:51-03:23:43, name: OrdersFail, node: n2, labels: {instance: n2:9004, job: service-9004, severity: critical, team: db}}
- Firing: {span: 03:36:08-03:38:00, name: OrdersFail, node: n2, labels: {instance: n2:9004, job: service-9004, severity: critical, team: db}}
- Firing: {span: 03:41:56-03:43:50, name: OrdersFail, node: n2, labels: {instance: n2:9004, job: service-9004, severity: critical, team: db}}
