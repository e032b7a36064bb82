# somebody off the route is informed: db-chat gets "resolved redis_down n1/redis_up{env=prod, instance=n1:9100, job=node, switch=sw1}" at 03:39:24 (back to normal)
seed: 1346147
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 360}, {to: [db-lead], after: 840}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 2940
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n1]}
- LostExporter: {span: 03:03:26-03:37:00, node: n1}
- LayerFault: {span: 03:20:12-03:39:24, node: n1, layer: CACHE}
- LayerFault: {span: 03:35:13-03:36:27, node: n4, layer: PROBE}
- LayerFault: {span: 03:35:21-03:39:08, node: n4, layer: DISK}
- LayerFault: {span: 03:37:17-03:38:37, node: n4, layer: PROBE}
