# a call is not due: manager-phone gets "escalated nodes_down n2 and others" at 03:46 (No acknowledgment after 15 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1404652
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw2}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 540}, {to: [shop-lead], after: 780}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:46:00-04:06:00, receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3900
events:
- LostExporter: {span: 03:28:36-03:58:45, node: n2}
- LostExporter: {span: 03:28:36-03:58:45, node: n6}
- LostExporter: {span: 03:28:36-03:58:45, node: n5}
- Outage: {span: 03:29:04-04:03:45, nodes: [site2, site1]}
