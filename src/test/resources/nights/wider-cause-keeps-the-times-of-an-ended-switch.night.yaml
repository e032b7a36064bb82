# A wider cause has taken over the times of a switch, which then ends. Its second level still counts from that switch, and so comes three minutes early.
seed: 901517
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw1, appTeam: db}
  - {name: n5, team: shop, env: prod, place: sw2}
  - {name: site5, team: shop, env: prod, place: nowhere}
  - {name: site4, team: shop, env: prod, place: nowhere}
  - {name: site3, team: shop, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:33:00-04:10:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 300}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4380
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: site5, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site4, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site3, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1]}
- LateClock: {span: 03:00:00, millis: 829}
- Firing: {span: 03:17:43-03:51:16, name: AppServerDown, node: n2, labels: {instance: n2:8000, job: service-8000, severity: critical, team: db}}
- LostExporter: {span: 03:27:15-03:46:25, node: n1}
- LostExporter: {span: 03:27:15-03:46:25, node: n2}
- LostExporter: {span: 03:27:15-03:46:25, node: n5}
- LostExporter: {span: 03:27:15-03:46:25, node: n3}
- Press: {span: 03:29:54, choice: 43}
- Chosen: {span: 03:29:54, receiver: ops-a-phone, alert: "AppServerDown n2{team=db}"}
- Outage: {span: 03:36:25-03:46:25, nodes: [n1, n2, n5, n3]}
- LayerFault: {span: 03:39:29-03:54:42, node: n1, layer: DISK}
- Outage: {span: 03:39:34-03:57:25, nodes: [site5, site4, site3, site2, site1, n4]}
- LayerFault: {span: 03:40:10-03:54:55, node: n3, layer: DISK}
- LayerFault: {span: 03:40:26-03:55:00, node: n3, layer: PROBE}
- Silence: {span: 03:41:20-03:59:05, matchers: [{label: node, values: [n3]}]}
- Press: {span: 03:42:54, silences: true, choice: 114}
- Chosen: {span: 03:42:54, receiver: shop-chat, alert: "node_silent n1"}
- Answer: {span: 03:44:30, choice: 208}
- Chosen: {span: 03:44:30, receiver: db-chat, alert: "nodes_unreachable switch sw1"}
