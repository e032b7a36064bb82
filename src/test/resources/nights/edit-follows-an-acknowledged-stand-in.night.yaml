# An edit gives a lost exporter other receivers after its InstanceDown was acknowledged.
seed: 1305558
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: db, env: test, place: sw1, appTeam: db}
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw3}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 2580
events:
- Outage: {span: 03:26:35-03:43:05, nodes: [site1, n2, n3]}
- LostExporter: {span: 03:32:58-04:12:31, node: n4, prometheus: true}
- Answer: {span: 03:58:42, choice: 797}
- Chosen: {span: 03:58:42, receiver: shop-chat, alert: "InstanceDown n4{team=shop}"}
- Edit: {span: 03:58:43, rows: []}
