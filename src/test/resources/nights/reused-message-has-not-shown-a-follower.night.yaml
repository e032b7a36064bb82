# a response covers what was not shown: site2 is dead, and slack does not know from 03:22:20 to 03:23:50
seed: 1338238
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw7}
  - {name: n4, team: db, env: prod, place: sw3}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 4560
events:
- DependsOn: {span: 03:00:00, node: site2, upstream: [n4]}
- LayerFault: {span: 03:19:07-03:39:34, node: n4, layer: CACHE}
- Outage: {span: 03:20:45-03:50:34, nodes: [site2, n4]}
- Press: {span: 03:22:20, choice: 99, late: 163}
- Chosen: {span: 03:22:20, receiver: slack, alert: "redis_down n4/redis_up{env=prod, instance=n4:9100, job=node, switch=sw3}"}
