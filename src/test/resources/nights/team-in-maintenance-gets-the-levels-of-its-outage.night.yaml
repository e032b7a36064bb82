# a call is not due: shop-chat gets "escalated nodes_down n3 and others" at 03:31:17 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1368092
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: web, env: prod, place: sw3}
  - {name: n4, team: web, env: prod, place: sw2}
  - {name: n6, team: web, env: prod, place: sw1}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 300}, {to: [db-lead], after: 1440}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:23:00-09:40:00, receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 02:00:00-03:28:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 300}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows:
  - {span: 03:27:00-04:07:00, matchers: [{label: team, values: [shop]}]}
  handover: 4020
events:
- Outage: {span: 03:25:42-03:42:53, nodes: [site2, site1]}
- LostExporter: {span: 03:25:43-03:42:52, node: n3}
- LostExporter: {span: 03:25:43-03:42:52, node: n4}
- LostExporter: {span: 03:25:43-03:42:52, node: n6}
