# somebody off the route is informed: manager/sms gets "resolved QueueStuck n1{team=web}" at 04:04:04 (back to normal)
seed: 1379860
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 180}, {to: [db-lead], after: 900, every: 900}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [noc, web-oncall], steps: [{to: [noc], after: 3180, every: 3180}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2100
events:
- ContactMethod: {span: 03:00:00, receiver: manager/sms}
- Takeover: {span: 03:23:02-03:41:02, rota: db-oncall, person: manager}
- Outage: {span: 03:38:38-04:03:34, nodes: [n1]}
- Firing: {span: 03:42:55-04:04:04, name: QueueStuck, node: n1, labels: {instance: n1:8056, job: service-8056, severity: critical, team: web}}
- Edit: {span: 03:43:56, rows: [{labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 180}, {to: [db-lead], after: 900, every: 900}], groupWait: 30, groupBy: none, unless: []}, {labels: [{label: team, values: [web]}], receivers: [noc], steps: [{to: [noc], after: 3180, every: 3180}], groupWait: 30, groupBy: "", unless: []}]}
