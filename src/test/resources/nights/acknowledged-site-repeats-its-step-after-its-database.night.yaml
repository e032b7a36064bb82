# a call is repeated: shop-a-phone gets "escalated component_unhealthy n3/site{env=prod, instance=n3:9100, job=node, switch=sw3}" at 03:27:15 (No acknowledgment after 4 minutes; to shop-oncall (shop-a))
seed: 1427418
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw3}
  - {name: n3, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 240}, {to: [shop-lead], after: 1260, every: 1020}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 4560
events:
- Outage: {span: 03:08:56-03:47:48, nodes: [n2]}
- LayerFault: {span: 03:10:08-03:29:44, node: n3, layer: PROBE}
- LayerFault: {span: 03:11:07-03:22:52, node: n3, layer: DATABASE}
- Press: {span: 03:13:10, choice: 265}
- Chosen: {span: 03:13:10, receiver: pagerduty, alert: "node_failure n2"}
- Firing: {span: 03:13:28-03:54:48, name: HighErrorRate, labels: {job: service-8002, severity: critical, team: db}}
- Press: {span: 03:17:11, choice: 6}
- Chosen: {span: 03:17:11, receiver: shop-pager, alert: "postgresql_down n3/pg_up{env=prod, instance=n3:9100, job=node, switch=sw3}"}
