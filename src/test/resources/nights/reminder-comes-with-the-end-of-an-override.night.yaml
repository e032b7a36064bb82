# a call is repeated: ops-b/sms gets "fired AppServerDown n3{team=shop}" at 03:45:52 (reminder: still not acknowledged)
seed: 1366820
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n3, team: web, env: test, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 420}], groupWait: 30, groupBy: "", unless: [[{label: node, values: [n4]}]]}
  windows: []
  handover: 360
events:
- ContactMethod: {span: 03:00:00, receiver: ops-b/sms, every: 300}
- Firing: {span: 03:12:52-03:49:26, name: AppServerDown, node: n3, labels: {instance: n3:8000, job: service-8000, severity: warning, team: shop}}
- FullDisk: {span: 03:15:19-03:49:08, node: n1, criticalFrom: 2057}
- Takeover: {span: 03:18:24-03:45:24, rota: db-oncall, person: db-lead}
