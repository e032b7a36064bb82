# a route is not told: n2 has postgresql_down, and db-chat does not know from 03:26 to 03:27:30
seed: 1357532
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw4}
  - {name: n2, team: db, env: prod, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 2280
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n4]}
- Edit: {span: 03:21:08, rows: [{labels: [{label: team, values: [db]}], hours: 03:26:00-09:40:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 480}, {to: [db-lead], after: 1440}], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupWait: 120, groupBy: "", unless: []}]}
- LayerFault: {span: 03:21:18-03:22:57, node: n4, layer: DATABASE}
- LayerFault: {span: 03:21:43-03:38:27, node: n2, layer: DATABASE}
- LayerFault: {span: 03:21:51-03:38:21, node: n1, layer: PROBE}
- LayerFault: {span: 03:22:17-03:38:37, node: n4, layer: CACHE}
- Answer: {span: 03:24:28, choice: 778, lasts: 240}
- Chosen: {span: 03:24:28, receiver: pagerduty, alert: "redis_down n4/redis_up{env=prod, instance=n4:9100, job=node, switch=sw2}"}
