# somebody off the route is informed: shop-chat gets "resolved disk_usage n3/prod,n3:9100,node,/srv,sw3" at 03:44:35 (back to normal for 30s)
seed: 1371294
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n4, team: db, env: prod, place: sw4, appTeam: shop}
  - {name: n6, team: db, env: prod, place: sw3}
  - {name: n8, team: db, env: prod, place: sw9}
  - {name: n9, team: shop, env: prod, place: sw9}
  - {name: n10, team: db, env: test, place: sw1, appTeam: db}
  - {name: n11, team: db, env: test, place: sw4}
  - {name: n12, team: db, env: test, place: sw8}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 3720
events:
- LayerFault: {span: 03:29:36-03:44:05, node: n3, layer: DISK}
- Outage: {span: 03:37:54-03:39:17, nodes: [n4, n11, n6, n3]}
- Firing: {span: 03:38:53-03:40:08, name: CrashLoop, node: n6, labels: {instance: n6:8003, job: service-8003, severity: critical, team: shop}}
