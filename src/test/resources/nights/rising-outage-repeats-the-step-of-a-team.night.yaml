# a call is repeated: web-b-phone gets "escalated nodes_down n1 and others" at 03:19:44 (No acknowledgment after 5 minutes; to web-oncall (web-b))
seed: 1327727
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n4, team: web, env: prod, place: sw1}
  - {name: n5, team: web, env: prod, place: sw2}
  - {name: n6, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 02:00:00-03:46:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 300}, {to: [web-oncall, web-lead], after: 840, every: 960}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 600
events:
- LostExporter: {span: 03:09:09-03:31:16, node: n4}
- LostExporter: {span: 03:09:09-03:31:16, node: n5}
- LostExporter: {span: 03:09:09-03:31:16, node: n2}
- LostExporter: {span: 03:09:09-03:31:16, node: n6}
- LostExporter: {span: 03:09:09-03:31:16, node: n1}
