# a call is not due: noc gets "escalated haproxy_backend_down n4/haproxy_backend_up{backend=shop, env=prod, instance=n4:9100, job=node, switch=sw7}" at 03:35:21 (No acknowledgment after 12 minutes; to web-chat)
seed: 1343312
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw1, appTeam: web}
  - {name: n2, team: db, env: prod, place: sw4}
  - {name: n3, team: shop, env: prod, place: sw5}
  - {name: n4, team: web, env: prod, place: sw7}
  - {name: n5, team: web, env: prod, place: sw1}
  - {name: n6, team: db, env: prod, place: sw5}
  - {name: n7, team: shop, env: prod, place: sw3}
  - {name: n8, team: db, env: prod, place: sw8}
  - {name: n9, team: shop, env: prod, place: sw6}
  - {name: n10, team: web, env: prod, place: sw9}
  - {name: n11, team: web, env: prod, place: sw8}
  - {name: n12, team: shop, env: test, place: sw2}
  - {name: n13, team: db, env: test, place: sw7}
  - {name: n14, team: shop, env: prod, place: sw3}
  - {name: n15, team: shop, env: test, place: sw9}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager], steps: [{to: [db-oncall], after: 360}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:15:00-04:01:00, receivers: [shop-chat], steps: [{to: [shop-chat], after: 840, every: 840}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 04:01:00-14:01:00, receivers: [noc], steps: [{to: [noc], after: 2940, every: 2940}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], steps: [{to: [web-chat], after: 720, every: 720}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [noc], steps: [{to: [noc], after: 2100, every: 2100}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3000
events:
- Outage: {span: 03:12:37-03:13:44, nodes: [n13, n3, n9, n12, n4]}
- Answer: {span: 03:13:33, choice: 127}
- Chosen: {span: 03:13:33, receiver: slack, alert: "nodes_unreachable switch sw7"}
- LayerFault: {span: 03:15:37-03:38:27, node: n4, layer: PROXY}
- Outage: {span: 03:15:44-03:17:24, nodes: [n13, n3, n9, n12, n4]}
- LayerFault: {span: 03:16:16-03:51:28, node: n2, layer: PROBE}
- LayerFault: {span: 03:16:17-03:38:37, node: n2, layer: DISK}
- LayerFault: {span: 03:16:18-03:38:27, node: n4, layer: PROBE}
- LayerFault: {span: 03:16:26-03:38:45, node: n1, layer: DISK}
- LayerFault: {span: 03:16:30-03:38:26, node: n4, layer: DATABASE}
- Outage: {span: 03:18:28-03:20:19, nodes: [n13, n3, n9, n12, n4]}
- Press: {span: 03:21:40, silences: true, choice: 667}
- Chosen: {span: 03:21:40, receiver: db-chat, alert: "component_unhealthy n2/site{env=prod, instance=n2:9100, job=node, switch=sw4}"}
- Firing: {span: 03:21:55-03:50:32, name: AppServerDown, labels: {job: service-8006, severity: critical, team: db}}
- Outage: {span: 03:22:04-03:23:43, nodes: [n13, n3, n9, n12, n4]}
- Outage: {span: 03:25:20-03:26:58, nodes: [n13, n3, n9, n12, n4]}
- Outage: {span: 03:28:58-04:00:29, nodes: [n13, n3, n9, n12, n4]}
