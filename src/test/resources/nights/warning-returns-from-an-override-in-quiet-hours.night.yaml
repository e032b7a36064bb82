# a call is not due: db-a-phone gets "escalated AppServerDown n4{team=db}" at 03:50 (db-a is on call now, in place of shop-b)
seed: 1387663
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: db, env: test, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-chat], after: 420, every: 420}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [noc, db-oncall], steps: [{to: [noc], after: 2820, every: 2820}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 3660
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 480}
- QuietHours: {span: 03:00:00-03:50:00, person: shop-b}
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:21:51-04:01:28, name: AppServerDown, node: n4, labels: {instance: n4:8002, job: service-8002, severity: warning, team: db}}
- Takeover: {span: 03:37:25-03:46:25, rota: db-oncall, person: shop-b}
