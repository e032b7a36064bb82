# A server dies behind a switch, while its team has an open incident about a database of the same site.
seed: 1
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw4}
  - {name: n5, team: db, env: prod, place: sw5}
  - {name: n6, team: db, env: prod, place: sw6}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-pager], steps: [], groupWait: 30, groupBy: "", unless: []},
    {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, groupBy: "", unless: []}]
  windows: []
  handover: 7000
events:
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1, n3]}
- LayerFault: {span: 03:03:00-03:50:00, node: n1, layer: DATABASE}
- Outage: {span: 03:10:00-03:50:00, nodes: [n2, n3]}
