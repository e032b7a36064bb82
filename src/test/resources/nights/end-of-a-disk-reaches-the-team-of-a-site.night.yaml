# somebody off the route is informed: db-chat gets "resolved disk_usage n2/prod,n2:9100,node,/srv,sw5" at 03:35:14 (back to normal for 30s)
seed: 1325194
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw4}
  - {name: n2, team: shop, env: prod, place: sw5}
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 120, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 2820
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1]}
- Outage: {span: 03:22:29-03:54:28, nodes: [site1]}
- LayerFault: {span: 03:23:07-03:24:10, node: n3, layer: PROBE}
- LayerFault: {span: 03:23:51-03:34:37, node: n2, layer: PROXY}
- LayerFault: {span: 03:24:25-03:34:44, node: n2, layer: DISK}
- LayerFault: {span: 03:25:07-03:26:41, node: n3, layer: PROBE}
