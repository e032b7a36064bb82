# a step is missed: n2 is dead, and web-oncall is not called by "web-oncall after 4m" from 03:24:22 to 03:29:22
seed: 1421999
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-pager], steps: [{to: [web-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3180
events:
- DeadMethod: {span: 03:12:01-03:49:01, receiver: web-a-phone}
- Firing: {span: 03:13:32-03:55:45, name: HighErrorRate, node: n2, labels: {instance: n2:8000, job: service-8000, severity: warning, team: web}}
- Outage: {span: 03:17:25-04:00:07, nodes: [n2]}
- Relabel: {span: 03:24:22, node: n2, team: web}
