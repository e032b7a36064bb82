# a call is repeated: ops-b/sms gets "fired HighErrorRate default{team=web}" at 03:58:13 (reminder: still not acknowledged)
seed: 1410520
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw3, appTeam: db}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [], groupWait: 30, groupBy: switch, unless: []}
  windows: []
  handover: 1380
events:
- ContactMethod: {span: 03:00:00, receiver: web-b-call, every: 540, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-b/sms, every: 300}
- Outage: {span: 03:42:38-04:10:38, nodes: [n2]}
- Firing: {span: 03:46:18-04:06:42, name: HighErrorRate, labels: {job: service-8000, severity: critical, team: web}}
- Takeover: {span: 03:50:58-04:48:58, rota: web-oncall, person: ops-b}
