# somebody off the route is informed: shop-chat gets "resolved AppServerDown n2{team=db}" at 03:24:05 (back to normal)
seed: 1320902
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw3}
  - {name: n5, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 120, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 180}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3780
events:
- Firing: {span: 03:07:41-03:24:05, name: AppServerDown, node: n2, labels: {instance: n2:8001, job: service-8001, severity: critical, team: db}}
- LostExporter: {span: 03:10:01-03:29:19, node: n4}
- LostExporter: {span: 03:10:01-03:29:19, node: n5}
- LostExporter: {span: 03:10:01-03:29:19, node: n1}
- Outage: {span: 03:14:47-03:22:34, nodes: [n2]}
- Relabel: {span: 03:15:55, node: n2, team: shop}
- Answer: {span: 03:16:17, choice: 668}
- Chosen: {span: 03:16:17, receiver: shop-a-phone, alert: "node_silent n1"}
- Outage: {span: 03:17:19-03:29:19, nodes: [n5, n1]}
- Answer: {span: 03:22:01, choice: 848, lasts: 540}
- Chosen: {span: 03:22:01, receiver: db-chat, alert: "AppServerDown n2{team=db}"}
