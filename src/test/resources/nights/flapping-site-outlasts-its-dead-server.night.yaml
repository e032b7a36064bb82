# an alert stays open: component_unhealthy n2/site{env=prod, instance=n2:9100, job=node, switch=sw6} is open from 03:33:36 to 04:52:52
seed: 1130008
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw6}
  quorum: []
  rows: []
  windows: []
  handover: 1800
events:
- LayerFault: {span: 03:25:37-03:26:46, node: n2, layer: PROBE}
- LayerFault: {span: 03:28:08-03:29:22, node: n2, layer: PROBE}
- LayerFault: {span: 03:30:57-03:32:13, node: n2, layer: PROBE}
- LayerFault: {span: 03:33:36-03:34:41, node: n2, layer: PROBE}
- Outage: {span: 03:44:21-04:22:52, nodes: [n2]}
