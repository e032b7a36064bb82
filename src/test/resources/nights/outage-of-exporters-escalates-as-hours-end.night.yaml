# a call is not due: manager-phone gets "escalated nodes_down n1 and others" at 03:43:09 (No acknowledgment after 15 minutes; to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1349068
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw1}
  - {name: n2, team: web, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: n6, team: web, env: prod, place: sw3}
  - {name: n7, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:31:00-27:26:00, receivers: [db-chat], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 600}, {to: [web-oncall, web-lead], after: 1140, every: 840}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2520
events:
- LostExporter: {span: 03:22:35-03:49:22, node: n1}
- LostExporter: {span: 03:22:35-03:49:22, node: n7}
- LostExporter: {span: 03:22:35-03:49:22, node: n6}
- LostExporter: {span: 03:22:35-03:49:22, node: n2}
- LostExporter: {span: 03:22:35-03:49:22, node: n4}
- Outage: {span: 03:35:22-03:49:22, nodes: [n7, n4]}
