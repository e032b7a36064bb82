# The acknowledgement of an outage covers a server whose route then changes. The guard must not page for it.
seed: 8198
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw1}
  - {name: n6, team: db, env: prod, place: sw1}
  - {name: n7, team: web, env: prod, place: sw3, appTeam: db}
  - {name: site6, team: web, env: prod, place: nowhere}
  - {name: site5, team: web, env: prod, place: nowhere}
  - {name: site4, team: web, env: prod, place: nowhere}
  - {name: site3, team: web, env: prod, place: nowhere}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:26:00-03:55:00, receivers: [shop-chat], steps: [], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 4320
events:
- Outage: {span: 03:12:39-03:49:23, nodes: [site6, site5, site3, site2, site1]}
- LostExporter: {span: 03:13:03-03:41:23, node: n5}
- Press: {span: 03:16:12, choice: 55, late: 131}
- Chosen: {span: 03:16:12, receiver: slack, alert: "nodes_down site1 and others"}
