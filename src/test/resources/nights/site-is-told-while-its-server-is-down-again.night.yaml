# a consequence is notified too early: db-chat gets "fired component_unhealthy n22/site{depends_on=n23,n23, env=test, instance=n22:9100, job=node, switch=sw9}" at 03:22:18 (site is unhealthy)
seed: 1370518
installation:
  teams: [db, shop]
  nodes:
  - {name: n23, team: db, env: prod, place: sw10}
  - {name: n22, team: db, env: test, place: sw9}
  - {name: n24, team: db, env: prod, place: sw8}
  - {name: n11, team: db, env: prod, place: sw6}
  - {name: n27, team: db, env: prod, place: sw13}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-oncall], after: 600}, {to: [db-lead], after: 960, every: 780}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1920
events:
- DependsOn: {span: 03:00:00, node: n23, upstream: [n11]}
- DependsOn: {span: 03:00:00, node: n22, upstream: [n23, n23]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n11]}
- Outage: {span: 03:08:00-03:09:29, nodes: [n23, n22, n24, n11, n27]}
- LayerFault: {span: 03:08:21-03:22:18, node: n11, layer: DATABASE}
- Outage: {span: 03:08:51-03:22:31, nodes: [site1]}
- LayerFault: {span: 03:09:19-03:21:23, node: n22, layer: PROBE}
- Outage: {span: 03:10:23-03:12:14, nodes: [n23, n22, n24, n11, n27]}
- Outage: {span: 03:13:15-03:14:33, nodes: [n23, n22, n24, n11, n27]}
- Outage: {span: 03:15:34-03:17:14, nodes: [n23, n22, n24, n11, n27]}
- Outage: {span: 03:18:16-03:24:16, nodes: [n22]}
