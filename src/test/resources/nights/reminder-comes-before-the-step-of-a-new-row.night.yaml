# a call is not due: web-b-call gets "fired node_failure n7" at 03:53:50 (reminder: still not acknowledged)
seed: 1110815
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n7, team: web, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:50:00-04:20:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 540}, {to: [web-lead], after: 720, every: 600}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 240}], groupWait: 30, delay: 60, groupBy: "", unless: []}
  windows: []
  handover: 900
events:
- ContactMethod: {span: 03:00:00, receiver: web-b-call, every: 660, onlyCritical: true}
- Outage: {span: 03:26:15-04:07:28, nodes: [n7]}
