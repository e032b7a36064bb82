# An alert resolves while another one that its messages have named still fails.
seed: 4678
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw3}
  - {name: n2, team: shop, env: prod, place: sw9}
  - {name: n3, team: db, env: test, place: sw9}
  - {name: n4, team: shop, env: prod, place: sw9}
  - {name: n5, team: shop, env: prod, place: sw2}
  - {name: n6, team: shop, env: prod, place: sw6}
  - {name: n7, team: shop, env: prod, place: sw2}
  - {name: n8, team: shop, env: prod, place: sw8, appTeam: shop}
  - {name: n9, team: db, env: prod, place: sw1}
  - {name: n10, team: db, env: prod, place: sw4}
  - {name: n11, team: shop, env: prod, place: sw2}
  - {name: n12, team: db, env: prod, place: sw5}
  - {name: n13, team: shop, env: prod, place: sw3}
  - {name: n14, team: db, env: prod, place: sw6}
  - {name: n15, team: shop, env: test, place: sw5}
  - {name: n16, team: db, env: prod, place: sw7}
  - {name: n17, team: shop, env: prod, place: sw3}
  - {name: n18, team: shop, env: prod, place: sw2}
  - {name: n19, team: db, env: prod, place: sw5, appTeam: shop}
  - {name: n20, team: shop, env: prod, place: sw1}
  - {name: n21, team: shop, env: prod, place: sw8}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:33:00, receivers: [db-chat], steps: [{to: [db-chat], after: 360, every: 360}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:33:00-13:33:00, receivers: [noc], steps: [{to: [noc], after: 1320, every: 1320}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupBy: "", unless: []}
  windows: []
  handover: 2160
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n1]}
- Outage: {span: 03:32:05-04:16:37, nodes: [n1], prometheus: true}
- LayerFault: {span: 03:34:16-03:49:53, node: n1, layer: PROXY}
- LayerFault: {span: 03:34:24-03:35:44, node: n4, layer: DATABASE}
- Takeover: {span: 03:36:10-03:56:35, rota: oncall, person: ops-a}
- LayerFault: {span: 03:37:23-03:38:35, node: n4, layer: DATABASE}
- LayerFault: {span: 03:39:53-03:41:05, node: n4, layer: DATABASE}
- LayerFault: {span: 03:42:17-03:43:06, node: n4, layer: DATABASE}
- LayerFault: {span: 03:43:01-03:43:48, node: n4, layer: PROXY}
- LayerFault: {span: 03:43:48-03:45:08, node: n4, layer: DATABASE}
- LayerFault: {span: 03:44:33-03:45:37, node: n2, layer: DATABASE}
- Silence: {span: 03:45:15-04:11:52, matchers: [{label: node, values: [n12, n18, n4, n14, n8, n16]}]}
- LayerFault: {span: 03:45:19-03:46:07, node: n4, layer: PROXY}
- Outage: {span: 03:45:45-04:10:00, nodes: [n12, n18, n4, n14, n8, n16], prometheus: true}
- LayerFault: {span: 03:46:22-03:47:50, node: n4, layer: DATABASE}
- LayerFault: {span: 03:47:31-03:49:10, node: n4, layer: PROXY}
- LayerFault: {span: 03:50:10-03:51:11, node: n4, layer: PROXY}
- Press: {span: 03:50:33, choice: 245, late: 74}
- Chosen: {span: 03:50:33, receiver: manager-phone, alert: "node_failure n1"}
- LayerFault: {span: 03:52:00-03:58:33, node: n4, layer: PROXY}
- Press: {span: 03:52:54, choice: 617}
- Chosen: {span: 03:52:54, receiver: shop-chat, alert: "postgresql_down n4/pg_up{env=prod, instance=n4:9100, job=node, switch=sw9}"}
- Outage: {span: 03:54:45-04:11:45, nodes: [n17, n9, n19, n13, n6]}
- Firing: {span: 03:57:35-04:18:45, name: AppServerDown, node: n17, labels: {instance: n17:8003, job: service-8003, severity: critical, team: shop}}
- Edit: {span: 04:05:33, rows: [{labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], hours: 02:00:00-03:33:00, receivers: [db-chat], steps: [{to: [db-chat], after: 360, every: 360}], groupWait: 30, continues: true, groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], hours: 03:33:00-13:33:00, receivers: [noc], steps: [{to: [noc], after: 1320, every: 1320}], groupWait: 30, groupBy: "", unless: []}]}
