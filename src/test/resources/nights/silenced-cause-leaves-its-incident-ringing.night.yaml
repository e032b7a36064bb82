# a silenced incident pages: pagerduty gets "routed postgresql_down n2/pg_up{env=prod, instance=n2:9100, job=node, switch=sw3}" at 03:16:12, and no acknowledgement from 03:39:06 to 03:39:06
seed: 1304178
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw3}
  - {name: n3, team: db, env: prod, place: sw8}
  - {name: n6, team: shop, env: test, place: sw9}
  quorum: []
  rows: []
  windows: []
  handover: 4620
events:
- DependsOn: {span: 03:00:00, node: n3, upstream: [n2, n3]}
- LayerFault: {span: 03:14:27-03:47:16, node: n2, layer: DATABASE}
- LayerFault: {span: 03:15:42-03:34:35, node: n3, layer: PROBE}
- LayerFault: {span: 03:15:50-03:45:46, node: n2, layer: PROBE}
- Press: {span: 03:17:55, silences: true, choice: 700}
- Chosen: {span: 03:17:55, receiver: pagerduty, alert: "postgresql_down n2/pg_up{env=prod, instance=n2:9100, job=node, switch=sw3}"}
- Silence: {span: 03:39:06-04:06:58, matchers: [{label: node, values: [n3, n6]}]}
