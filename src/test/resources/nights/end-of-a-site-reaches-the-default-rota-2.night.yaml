# somebody off the route is informed: ops-b-phone gets "resolved component_unhealthy n4/site{env=prod, instance=n4:9100, job=node, switch=sw9}" at 03:27:34 (back to normal for 15s)
seed: 1337138
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw3}
  - {name: n3, team: shop, env: prod, place: sw6}
  - {name: n4, team: web, env: prod, place: sw9}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 180}], groupBy: "", unless: []}
  windows: []
  handover: 1620
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n1, n3]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n1, n4]}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 300, every: 480, onlyCritical: true}
- LayerFault: {span: 03:18:53-03:27:16, node: n1, layer: PROXY}
- LayerFault: {span: 03:20:13-03:27:19, node: n4, layer: PROBE}
