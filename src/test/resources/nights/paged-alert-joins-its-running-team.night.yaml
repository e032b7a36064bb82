# An alert has paged by itself, and then joins a cause that has affected its team meanwhile.
seed: 1323898
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw3}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:13:00-03:32:00, receivers: [shop-chat], steps: [{to: [shop-chat], after: 660, every: 660}], groupWait: 120, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 3780
events:
- Firing: {span: 03:15:55-03:37:52, name: HighErrorRate, node: n1, labels: {instance: n1:8001, job: service-8001, severity: critical, team: shop}}
- Outage: {span: 03:16:39-03:38:19, nodes: [site3, site2, site1]}
- Outage: {span: 03:17:37-03:30:52, nodes: [n1]}
