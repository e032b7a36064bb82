# somebody off the route is informed: db-chat gets "resolved component_unhealthy n4/site{depends_on=n1, env=test, instance=n4:9100, job=node, switch=sw2}" at 03:47:19 (back to normal for 15s)
seed: 1382987
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n4, team: shop, env: test, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:10:00-03:59:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 240}, {to: [db-lead], after: 780, every: 1080}], groupWait: 30, groupBy: "", unless: []}
  windows:
  - {span: 03:10:00-03:39:00, matchers: [{label: team, values: [db]}]}
  handover: 2760
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n1]}
- LayerFault: {span: 03:33:05-03:47:04, node: n4, layer: PROBE}
- LayerFault: {span: 03:33:07-03:39:00, node: n1, layer: DISK}
