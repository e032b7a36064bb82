# A proxy outlasts the repair of its likely cause. Its steps count only from the end of its wait.
seed: 820228
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: test, place: sw3}
  - {name: n2, team: db, env: prod, place: sw7}
  - {name: n3, team: db, env: test, place: sw6}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw6}
  - {name: n6, team: db, env: prod, place: sw6}
  - {name: n7, team: shop, env: prod, place: sw1, appTeam: shop}
  - {name: n8, team: shop, env: test, place: sw4}
  - {name: n9, team: shop, env: prod, place: sw2}
  - {name: n10, team: shop, env: prod, place: sw2}
  - {name: n11, team: db, env: prod, place: sw4}
  - {name: n12, team: shop, env: prod, place: sw6}
  - {name: n13, team: db, env: prod, place: sw9}
  - {name: n14, team: db, env: prod, place: sw8}
  - {name: n15, team: shop, env: prod, place: sw8}
  - {name: n16, team: shop, env: prod, place: sw5}
  - {name: n17, team: db, env: prod, place: sw4}
  - {name: n18, team: shop, env: prod, place: sw7, appTeam: db}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 360}, {to: [db-oncall, db-lead], after: 720}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 840
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n4]}
- LayerFault: {span: 03:09:08-03:14:07, node: n2, layer: PROBE}
- Answer: {span: 03:09:33, choice: 464}
- Chosen: {span: 03:09:33, receiver: db-chat, alert: "component_unhealthy n2/site{depends_on=n4, env=prod, instance=n2:9100, job=node, switch=sw7}"}
- LayerFault: {span: 03:09:38-03:13:59, node: n3, layer: PROXY}
- LayerFault: {span: 03:10:00-03:14:10, node: n4, layer: DISK}
- LayerFault: {span: 03:10:24-03:25:23, node: n2, layer: PROXY}
- Outage: {span: 03:14:05-03:24:35, nodes: [site2, site1]}
- Outage: {span: 03:16:31-03:46:33, nodes: [n15, n16, n13, n6, n3, n12], prometheus: true}
- Firing: {span: 03:25:37-03:37:47, name: HighErrorRate, node: n18, labels: {instance: n18:8002, job: service-8002, severity: critical, team: db}}
- Outage: {span: 03:28:31-03:37:31, nodes: [n11, n10, n14, n17, n18], prometheus: true}
