# somebody off the route is informed: slack gets "resolved component_unhealthy n1/site{depends_on=n2, env=test, instance=n1:9100, job=node, switch=sw1}" at 03:45:44 (back to normal for 15s)
seed: 1384214
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: test, place: sw1}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 540}, {to: [shop-oncall, shop-lead], after: 1320, every: 780}], groupWait: 30, delay: 60, groupBy: "", unless: []}
  windows: []
  handover: 4740
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n2]}
- Silence: {span: 03:09:45-03:32:35, matchers: [{label: node, values: [n1, n1]}]}
- LayerFault: {span: 03:25:39-03:45:29, node: n1, layer: PROBE}
- Outage: {span: 03:25:47-03:41:47, nodes: [n2]}
- Outage: {span: 03:29:25-03:41:53, nodes: [site2, site1]}
- Answer: {span: 03:32:55, choice: 304}
- Chosen: {span: 03:32:55, receiver: slack, alert: "nodes_unreachable tocsin"}
