# Hours bring a team to an outage that leads a group. Its message must name the follower.
seed: 700512
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: n5, team: db, env: prod, place: sw1, appTeam: db}
  - {name: n6, team: db, env: prod, place: sw2}
  - {name: n7, team: shop, env: prod, place: sw2}
  - {name: site5, team: shop, env: prod, place: nowhere}
  - {name: site4, team: db, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:33:00-13:33:00, receivers: [noc], steps: [{to: [noc], after: 3300, every: 3300}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 480
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1]}
- Outage: {span: 03:24:09-03:38:39, nodes: [site5, site4, site3, site2, site1]}
- LayerFault: {span: 03:24:29-03:41:28, node: n4, layer: PROXY}
