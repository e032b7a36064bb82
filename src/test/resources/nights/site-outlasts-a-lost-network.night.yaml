# somebody off the route is informed: slack gets "resolved component_unhealthy n4/site{env=prod, instance=n4:9100, job=node, switch=sw3}" at 04:04:57 (back to normal for 15s)
seed: 1362464
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n4, team: web, env: prod, place: sw3}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 480}, {to: [web-lead], after: 840, every: 960}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1320
events:
- LayerFault: {span: 03:36:13-04:04:42, node: n4, layer: PROBE}
- Answer: {span: 03:40:06, choice: 972}
- Chosen: {span: 03:40:06, receiver: web-b-phone, alert: "component_unhealthy n4/site{env=prod, instance=n4:9100, job=node, switch=sw3}"}
- Outage: {span: 03:40:19-03:58:51, nodes: [n4]}
- Outage: {span: 03:43:44-04:09:07, nodes: [site1, n1, n2]}
