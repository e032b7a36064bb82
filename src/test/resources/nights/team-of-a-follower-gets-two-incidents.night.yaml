# A follower affects another team, and then gets an incident of its own. That team must not be paged twice.
seed: 810527
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw3, appTeam: db}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 03:41:00-27:38:00, receivers: [shop-pager, shop-oncall], steps: [{to: [shop-oncall], after: 600}, {to: [shop-lead], after: 1140, every: 600}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1260
events:
- DependsOn: {span: 03:00:00, node: site1, upstream: [n3]}
- Outage: {span: 03:20:18-03:57:11, nodes: [site1]}
- Outage: {span: 03:20:50-03:48:11, nodes: [n3]}
- Firing: {span: 03:24:26-03:55:11, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: db}}
