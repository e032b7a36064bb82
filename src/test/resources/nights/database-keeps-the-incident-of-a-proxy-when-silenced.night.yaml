# a silenced incident pages: db-pager gets "fired postgresql_down n2/pg_up{depends_on=n3, env=prod, instance=n2:9100, job=node, switch=sw3}" at 03:36:03, and no acknowledgement from 03:43:33 to 03:43:33
seed: 1380597
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw3}
  - {name: n3, team: shop, env: prod, place: sw4}
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: n15, team: shop, env: prod, place: sw2}
  - {name: n18, team: shop, env: prod, place: sw5}
  - {name: n20, team: shop, env: prod, place: sw6}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager], steps: [{to: [db-oncall], after: 600}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 180}, {to: [shop-lead], after: 900, every: 840}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 720
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n3]}
- LayerFault: {span: 03:21:52-03:36:01, node: n3, layer: PROBE}
- LayerFault: {span: 03:22:00-03:36:04, node: n4, layer: PROBE}
- LayerFault: {span: 03:22:14-03:36:04, node: n1, layer: DATABASE}
- LayerFault: {span: 03:23:08-03:36:03, node: n2, layer: PROXY}
- LayerFault: {span: 03:23:25-03:48:26, node: n2, layer: DATABASE}
- Press: {span: 03:25:06, choice: 771, late: 92}
- Chosen: {span: 03:25:06, receiver: shop-pager, alert: "component_unhealthy n3/site{env=prod, instance=n3:9100, job=node, switch=sw4}"}
- Answer: {span: 03:25:10, choice: 616}
- Chosen: {span: 03:25:10, receiver: db-pager, alert: "haproxy_backend_down n2/haproxy_backend_up{backend=shop, depends_on=n3, env=prod, instance=n2:9100, job=node, switch=sw3}"}
- LayerFault: {span: 03:26:41-03:36:10, node: n1, layer: PROXY}
- Silence: {span: 03:43:33-04:21:47, matchers: [{label: node, values: [n20, n18, n1, n15, n2]}]}
