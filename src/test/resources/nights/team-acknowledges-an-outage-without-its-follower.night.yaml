# a response covers what was not shown: n1 has redis_down, and shop-oncall does not know from 03:32:21 to 03:33:51
seed: 1340952
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n5, team: db, env: prod, place: sw3}
  - {name: n6, team: shop, env: prod, place: sw3}
  - {name: n7, team: shop, env: prod, place: sw3, appTeam: shop}
  - {name: site6, team: shop, env: prod, place: nowhere}
  - {name: site5, team: db, env: prod, place: nowhere}
  - {name: site4, team: shop, env: prod, place: nowhere}
  - {name: site3, team: shop, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 420
events:
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1]}
- Outage: {span: 03:29:33-03:43:12, nodes: [site5, site4, site3, site2, site1]}
- LayerFault: {span: 03:30:01-03:43:09, node: n1, layer: CACHE}
- Press: {span: 03:32:21, choice: 28, late: 110}
- Chosen: {span: 03:32:21, receiver: shop-chat, alert: "nodes_down site1 and others"}
