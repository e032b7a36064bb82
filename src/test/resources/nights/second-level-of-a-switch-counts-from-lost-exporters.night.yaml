# a call is not due: ops-b-phone gets "escalated nodes_unreachable switch sw2" at 03:42:33 (No acknowledgment after 15 minutes; to manager, oncall/next (ops-b))
seed: 1359154
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n2, team: web, env: prod, place: sw2}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 480}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:40:00-27:35:00, receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, hours: 03:40:00-27:35:00, receivers: [web-pager], steps: [{to: [web-oncall], after: 600}, {to: [web-oncall, web-lead], after: 1020, every: 1080}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 420}, {to: [oncall, manager], after: 960}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3060
events:
- LostExporter: {span: 03:21:59-03:44:09, node: n4}
- LostExporter: {span: 03:21:59-03:44:09, node: n6}
- LostExporter: {span: 03:21:59-03:44:09, node: n1}
- LostExporter: {span: 03:21:59-03:44:09, node: n3}
- LostExporter: {span: 03:21:59-03:44:09, node: n2}
- Outage: {span: 03:31:09-03:44:09, nodes: [n6, n1, n2]}
