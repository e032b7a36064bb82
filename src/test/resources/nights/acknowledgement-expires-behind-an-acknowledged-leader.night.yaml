# the guard acts: it releases an alert from 03:42:18 to 03:42:18
seed: 1301024
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw3}
  - {name: n2, team: db, env: prod, place: sw3}
  - {name: n3, team: db, env: prod, place: sw6}
  - {name: n5, team: db, env: prod, place: sw1}
  - {name: n6, team: db, env: prod, place: sw4}
  - {name: n8, team: shop, env: prod, place: sw3, appTeam: db}
  - {name: n11, team: shop, env: prod, place: sw4}
  - {name: n12, team: db, env: test, place: sw6}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager], steps: [{to: [db-oncall], after: 420}, {to: [db-oncall, db-lead], after: 840, every: 1080}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4380
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n3]}
- Outage: {span: 03:25:52-03:48:09, nodes: [n5]}
- Outage: {span: 03:25:52-03:47:20, nodes: [n8, n12, n6]}
- LayerFault: {span: 03:31:49-03:33:01, node: n3, layer: PROBE}
- LayerFault: {span: 03:32:17-04:04:56, node: n3, layer: DATABASE}
- Answer: {span: 03:32:23, choice: 828, lasts: 180}
- Chosen: {span: 03:32:23, receiver: db-chat, alert: "node_failure n12"}
- Answer: {span: 03:32:54, choice: 21, lasts: 240}
- Chosen: {span: 03:32:54, receiver: db-pager, alert: "component_unhealthy n3/site{env=prod, instance=n3:9100, job=node, switch=sw6}"}
- LayerFault: {span: 03:33:01-03:52:40, node: n2, layer: PROBE}
- LayerFault: {span: 03:33:07-04:02:36, node: n1, layer: PROXY}
- Press: {span: 03:33:12, choice: 771, late: 187}
- Chosen: {span: 03:33:12, receiver: db-pager, alert: "node_failure n8"}
- Answer: {span: 03:33:51, choice: 971, lasts: 600}
- Chosen: {span: 03:33:51, receiver: db-chat, alert: "component_unhealthy n2/site{depends_on=n3, env=prod, instance=n2:9100, job=node, switch=sw3}"}
