# a response covers what was not shown: n2 has haproxy_backend_down, and pagerduty does not know from 03:39:34 to 03:41:04
seed: 1382418
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: site5, team: db, env: prod, place: nowhere}
  - {name: site3, team: shop, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 2040
events:
- DependsOn: {span: 03:00:00, node: n3, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: site5, upstream: [n3]}
- LayerFault: {span: 03:35:33-03:45:52, node: n2, layer: DATABASE}
- LayerFault: {span: 03:35:38-03:42:45, node: n2, layer: PROXY}
- Outage: {span: 03:35:39-03:39:04, nodes: [site5, site3, site2, site1]}
- Press: {span: 03:37:26, silences: true, choice: 34}
- Chosen: {span: 03:37:26, receiver: pagerduty, alert: "postgresql_down n2/pg_up{env=prod, instance=n2:9100, job=node, switch=sw1}"}
