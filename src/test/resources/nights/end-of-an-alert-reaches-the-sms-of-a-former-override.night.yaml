# somebody off the route is informed: ops-a/sms gets "resolved AppServerDown n3{team=shop}" at 04:10:05 (back to normal)
seed: 1384340
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: test, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager, shop-lead], steps: [], groupWait: 30, delay: 120, groupBy: "", unless: []}
  windows: []
  handover: 1680
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a/sms, every: 600}
- Takeover: {span: 03:26:11-03:47:11, rota: db-oncall, person: ops-a}
- Firing: {span: 03:32:35-04:10:05, name: AppServerDown, node: n3, labels: {instance: n3:8000, job: service-8000, severity: critical, team: shop}}
- Outage: {span: 03:33:05-03:48:01, nodes: [n3]}
- Edit: {span: 03:35:14, rows: [{labels: [{label: team, values: [db]}], hours: 03:29:00-13:29:00, receivers: [noc, db-oncall], steps: [{to: [noc], after: 3060, every: 3060}], groupWait: 30, groupBy: "", unless: [], zone: Asia/Kathmandu}, {labels: [], receivers: [noc], steps: [], groupWait: 30, groupBy: "", unless: [[{label: env, values: [prod]}]]}]}
