# somebody off the route is informed: shop-chat gets "resolved component_unhealthy n4/site{depends_on=n1, env=prod, instance=n4:9100, job=node, switch=sw2}" at 03:53:36 (back to normal for 15s)
seed: 1100738
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: site4, team: db, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5400
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n1]}
- Outage: {span: 03:28:38-03:40:38, nodes: [n1]}
- Outage: {span: 03:31:54-04:01:59, nodes: [site4, site3, site2, site1]}
- LayerFault: {span: 03:32:54-03:53:21, node: n4, layer: PROBE}
