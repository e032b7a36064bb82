# somebody off the route is informed: db-b-phone gets "resolved redis_down n2/redis_up{env=prod, instance=n2:9100, job=node, switch=sw1}" at 03:39:47 (back to normal)
seed: 394
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: test, place: sw4}
  - {name: n2, team: web, env: prod, place: sw1}
  - {name: n3, team: db, env: test, place: sw7}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], steps: [], groupWait: 120, continues: true, delay: 180, groupBy: "", unless: []}
  windows: []
  handover: 1680
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n1]}
- ContactMethod: {span: 03:00:00, receiver: db-a-call, after: 360, every: 420, onlyCritical: true}
- LayerFault: {span: 03:23:20-03:29:41, node: n3, layer: PROBE}
- LayerFault: {span: 03:23:32-03:39:47, node: n2, layer: CACHE}
