# somebody off the route is informed: web-b-phone gets "resolved component_unhealthy n3/site{env=prod, instance=n3:9100, job=node, switch=sw4}" at 03:37:57 (back to normal for 15s)
seed: 1333188
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: db, env: prod, place: sw4}
  - {name: n9, team: web, env: prod, place: sw7}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1380
events:
- LaterCall: {span: 03:00:00, person: web-a, after: 300}
- LayerFault: {span: 03:20:13-03:37:42, node: n3, layer: PROBE}
- Outage: {span: 03:22:11-03:23:15, nodes: [n3, n9]}
