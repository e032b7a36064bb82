# A cause above a switch comes and goes. Its second level comes a minute before its own 15 minutes have passed.
seed: 900614
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw3}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n4, team: web, env: test, place: sw1}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:21:00-27:19:00, receivers: [db-chat], steps: [{to: [db-chat], after: 420, every: 420}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:21:00-27:19:00, receivers: [noc], steps: [{to: [noc], after: 1440, every: 1440}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:21:00-27:19:00, receivers: [web-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, hours: 03:21:00-27:19:00, receivers: [web-pager], steps: [{to: [web-oncall], after: 480}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:19:00-03:21:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4740
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n3, n3]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1]}
- Outage: {span: 03:16:22-03:25:55, nodes: [n2, n4], prometheus: true}
- LayerFault: {span: 03:16:41-03:45:44, node: n4, layer: CACHE}
- LayerFault: {span: 03:17:12-03:41:48, node: n1, layer: CACHE}
- Outage: {span: 03:17:18-03:42:14, nodes: [site1]}
- Answer: {span: 03:17:35, choice: 635}
- Chosen: {span: 03:17:35, receiver: web-pager, alert: "nodes_unreachable switch sw1"}
- LayerFault: {span: 03:17:59-03:47:54, node: n4, layer: DISK}
- LayerFault: {span: 03:18:26-03:41:58, node: n3, layer: PROBE}
- Silence: {span: 03:19:31-03:28:58, matchers: [{label: node, values: [n2]}]}
- LayerFault: {span: 03:25:22-03:26:13, node: n4, layer: DATABASE}
- Silence: {span: 03:26:47-04:13:47, matchers: [{label: node, values: [n2, n4]}]}
- Outage: {span: 03:27:17-04:11:25, nodes: [n2, n4], prometheus: true}
- LayerFault: {span: 03:27:37-03:28:56, node: n4, layer: DATABASE}
- LayerFault: {span: 03:30:00-03:41:48, node: n4, layer: DATABASE}
- LayerFault: {span: 03:31:53-03:42:07, node: n1, layer: PROXY}
- Firing: {span: 03:36:30-04:07:57, name: AppServerDown, node: n2, labels: {instance: n2:8000, job: service-8000, severity: warning, team: db}}
- Restart: {span: 04:00:05}
- Answer: {span: 04:05:48, choice: 371}
