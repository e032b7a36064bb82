# The cause of an alert follows another one and recovers. The released alert starts from level 0.
seed: 810427
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n5, team: db, env: prod, place: sw2}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 540
events:
- DependsOn: {span: 03:00:00, node: site3, upstream: [n5]}
- Silence: {span: 03:08:33-03:26:53, matchers: [{label: node, values: [n5]}]}
- Outage: {span: 03:17:42-03:30:41, nodes: [n5]}
- Outage: {span: 03:22:05-03:38:41, nodes: [site3]}
- Restart: {span: 03:23:32}
- Firing: {span: 03:26:46-04:06:14, name: AppServerDown, node: n5, labels: {instance: n5:8001, job: service-8001, severity: critical, team: db}}
