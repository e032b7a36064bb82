# The response is to an alert further up the chain of causes.
seed: 1595
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw6}
  - {name: n2, team: db, env: prod, place: sw3}
  - {name: n3, team: shop, env: test, place: sw5}
  - {name: n4, team: db, env: prod, place: sw9}
  - {name: n5, team: web, env: test, place: sw7}
  - {name: n6, team: shop, env: test, place: sw4}
  - {name: n7, team: db, env: prod, place: sw1}
  - {name: n8, team: web, env: prod, place: sw5}
  - {name: n9, team: shop, env: prod, place: sw9}
  - {name: n10, team: shop, env: prod, place: sw5}
  - {name: n11, team: web, env: prod, place: sw2}
  - {name: n12, team: shop, env: test, place: sw1, appTeam: db}
  - {name: n13, team: web, env: test, place: sw3}
  - {name: n14, team: shop, env: prod, place: sw4}
  - {name: n15, team: db, env: prod, place: sw9, appTeam: web}
  - {name: site5, team: web, env: prod, place: nowhere}
  - {name: site4, team: web, env: prod, place: nowhere}
  - {name: site3, team: web, env: prod, place: nowhere}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 600}, {to: [db-oncall, db-lead], after: 900, every: 780}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:39:00-03:55:00, receivers: [shop-chat], steps: [{to: [shop-chat], after: 660, every: 660}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:55:00-13:55:00, receivers: [noc], steps: [{to: [noc], after: 1200, every: 1200}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 1380
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n3, n3]}
- DependsOn: {span: 03:00:00, node: site5, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site4, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site3, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1]}
- Outage: {span: 03:05:34-03:10:19, nodes: [n3]}
- LayerFault: {span: 03:05:57-03:14:12, node: n3, layer: PROBE}
- LayerFault: {span: 03:06:25-03:13:56, node: n1, layer: PROBE}
- Answer: {span: 03:06:27, choice: 146}
- Chosen: {span: 03:06:27, receiver: pagerduty, alert: "node_failure n3"}
- LayerFault: {span: 03:06:50-03:28:05, node: n2, layer: PROXY}
- LayerFault: {span: 03:07:52-03:14:15, node: n4, layer: CACHE}
- Answer: {span: 03:09:50, choice: 771}
- Chosen: {span: 03:09:50, receiver: db-pager, alert: "haproxy_backend_down n2/haproxy_backend_up{backend=shop, depends_on=n4, env=prod, instance=n2:9100, job=node, switch=sw3}"}
- Outage: {span: 03:11:24-03:16:58, nodes: [n8]}
- Outage: {span: 03:17:38-03:22:33, nodes: [n7, n8, n4, n6, n9, n11], prometheus: true}
- LostExporter: {span: 03:18:07-03:32:54, node: n13}
- LostExporter: {span: 03:18:07-03:32:54, node: n14}
- LostExporter: {span: 03:18:07-03:32:54, node: n5}
- LostExporter: {span: 03:18:07-03:32:54, node: n10}
- LostExporter: {span: 03:18:07-03:32:54, node: n1}
- LostExporter: {span: 03:18:07-03:32:54, node: n2}
- Outage: {span: 03:18:08-03:33:11, nodes: [site5, site4, site3, site2, site1]}
- Silence: {span: 03:19:04-03:38:37, matchers: [{label: alertname, values: [InstanceDown]}]}
- Press: {span: 03:19:50, choice: 656}
- Chosen: {span: 03:19:50, receiver: slack, alert: "nodes_unreachable switch sw9"}
- Press: {span: 03:19:58, choice: 959, late: 38}
- Chosen: {span: 03:19:58, receiver: slack, alert: "nodes_down n1 and others"}
- Outage: {span: 03:20:54-03:32:54, nodes: [n13, n14, n5, n10, n1, n2]}
