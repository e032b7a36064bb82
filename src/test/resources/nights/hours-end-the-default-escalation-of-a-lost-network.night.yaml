# somebody off the route is called: manager/call gets "fired nodes_unreachable tocsin" at 04:03:05 (reminder: still not acknowledged)
seed: 1364410
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n6, team: web, env: prod, place: sw1, appTeam: db}
  - {name: n7, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:33:00-04:02:00, receivers: [web-chat, web-oncall], groupWait: 30, delay: 240, groupBy: "", unless: [[{label: env, values: [prod]}]], zone: America/St_Johns}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 300}, {to: [web-oncall, web-lead], after: 1020, every: 660}], groupBy: none, unless: []}
  - {labels: [], receivers: [noc], steps: [], groupWait: 30, delay: 60, groupBy: "", unless: []}
  windows: []
  handover: 3420
events:
- ContactMethod: {span: 03:00:00, receiver: manager/call, every: 600}
- Outage: {span: 03:33:18-04:04:42, nodes: [n6, n7]}
- Firing: {span: 03:34:05-04:11:42, name: AppServerDown, node: n6, labels: {instance: n6:8003, job: service-8003, severity: critical, team: web}}
