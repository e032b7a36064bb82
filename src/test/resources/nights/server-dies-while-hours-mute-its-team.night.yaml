# the guard acts: it releases an alert from 03:39:24 to 03:39:24
seed: 930972
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: test, place: sw1}
  - {name: n3, team: web, env: test, place: sw2}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:34:00-27:29:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 480}, {to: [db-oncall, db-lead], after: 1260, every: 1020}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:29:00-03:34:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:17:00-09:40:00, receivers: [shop-chat], steps: [{to: [shop-chat], after: 300, every: 300}], groupWait: 120, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:34:00-27:29:00, receivers: [web-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, hours: 03:34:00-27:29:00, receivers: [web-oncall], steps: [{to: [web-oncall], after: 300}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:29:00-03:34:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2100
events:
- LostExporter: {span: 03:24:09-03:49:09, node: n1}
- LostExporter: {span: 03:24:09-03:49:09, node: n3}
- LostExporter: {span: 03:24:09-03:49:09, node: n4}
- Outage: {span: 03:24:18-03:49:28, nodes: [site2, site1]}
- Press: {span: 03:29:40, choice: 106}
- Chosen: {span: 03:29:40, receiver: web-chat, alert: "nodes_down n1 and others"}
- Outage: {span: 03:31:09-03:49:09, nodes: [n3]}
