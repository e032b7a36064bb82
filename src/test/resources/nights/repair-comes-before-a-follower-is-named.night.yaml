# Proxies leave a silenced database for an outage, which is repaired before PagerDuty has heard of them.
seed: 1
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: p0, team: shop, env: prod, place: s0}
  - {name: p1, team: shop, env: prod, place: s1}
  - {name: p2, team: shop, env: prod, place: s2}
  - {name: site1, team: shop, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site3, team: shop, env: prod, place: nowhere}
  - {name: site4, team: shop, env: prod, place: nowhere}
  - {name: site5, team: shop, env: prod, place: nowhere}
  - {name: u0, team: web, env: prod, place: su0}
  - {name: u1, team: web, env: prod, place: su1}
  - {name: u2, team: web, env: prod, place: su2}
  - {name: u3, team: web, env: prod, place: su3}
  - {name: u4, team: web, env: prod, place: su4}
  - {name: u5, team: web, env: prod, place: su5}
  quorum: []
  rows: []
  windows: []
  handover: 7000
events:
- DependsOn: {span: 03:00:00, node: p0, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: p1, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: p2, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: site5, upstream: [p0, p1, p2]}
- LayerFault: {span: 03:05:33-03:30:00, node: n2, layer: DATABASE}
- LayerFault: {span: 03:05:38-03:16:00, node: p0, layer: PROXY}
- LayerFault: {span: 03:05:38-03:18:00, node: p1, layer: PROXY}
- LayerFault: {span: 03:05:38-03:20:00, node: p2, layer: PROXY}
- Outage: {span: 03:05:39-03:10:04, nodes: [site1, site2, site3, site4, site5]}
- Press: {span: 03:07:26, silences: true, choice: 0}
- Chosen: {span: 03:07:26, receiver: pagerduty, alert: "postgresql_down n2/pg_up{env=prod, instance=n2:9100, job=node, switch=sw1}"}
