# a silenced incident pages: pagerduty gets "fired component_unhealthy n2/site{env=prod, instance=n2:9100, job=node, switch=sw2}" at 03:37:25, and no acknowledgement from 03:42:52 to 03:42:52
seed: 1364698
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: test, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: db, env: test, place: sw2}
  - {name: n5, team: shop, env: test, place: sw1}
  - {name: n7, team: db, env: prod, place: sw1}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: [n1, n2, n3]
  rows: []
  windows: []
  handover: 3420
events:
- LayerFault: {span: 03:24:21-03:25:53, node: n2, layer: PROBE}
- LayerFault: {span: 03:26:33-03:28:02, node: n2, layer: PROBE}
- LayerFault: {span: 03:29:18-03:30:08, node: n2, layer: PROBE}
- LayerFault: {span: 03:31:29-03:32:58, node: n2, layer: PROBE}
- Outage: {span: 03:33:03-03:35:02, nodes: [site1]}
- Outage: {span: 03:33:35-03:55:10, nodes: [n1, n5, n7]}
- LayerFault: {span: 03:34:20-03:35:48, node: n2, layer: PROBE}
- Press: {span: 03:37:18, choice: 203, late: 139}
- Chosen: {span: 03:37:18, receiver: slack, alert: "component_unhealthy n2/site{env=prod, instance=n2:9100, job=node, switch=sw2}"}
- LayerFault: {span: 03:37:25-03:42:39, node: n2, layer: PROBE}
- Silence: {span: 03:42:52-03:53:40, matchers: [{label: team, values: [shop]}]}
