# somebody off the route is informed: ops-b-phone gets "resolved component_unhealthy n2/site{env=prod, instance=n2:9100, job=node, switch=sw1}" at 04:11:12 (back to normal for 15s)
seed: 1390482
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: test, place: sw1}
  - {name: n2, team: web, env: prod, place: sw1}
  - {name: n3, team: web, env: prod, place: sw1}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: [n1, n2, n3]
  rows: []
  windows: []
  handover: 2160
events:
- LaterCall: {span: 03:00:00, person: ops-a, after: 360}
- Edit: {span: 03:25:34, rows: [{labels: [{label: team, values: [web]}], receivers: [web-chat, web-pager], steps: [], groupWait: 30, groupBy: "", unless: []}]}
- Outage: {span: 03:33:27-03:56:20, nodes: [site1]}
- LayerFault: {span: 03:33:29-04:10:57, node: n2, layer: PROBE}
- LayerFault: {span: 03:33:38-03:56:14, node: n1, layer: PROBE}
- Press: {span: 03:38:00, silences: true, choice: 354}
- Chosen: {span: 03:38:00, receiver: ops-a-phone, alert: "quorum_lost default"}
- Press: {span: 03:38:43, choice: 392}
- Chosen: {span: 03:38:43, receiver: web-chat, alert: "component_unhealthy n2/site{env=prod, instance=n2:9100, job=node, switch=sw1}"}
