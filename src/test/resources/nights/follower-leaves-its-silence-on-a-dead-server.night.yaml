# a response covers what was not shown: n4 has haproxy_backend_down, and pagerduty does not know from 03:49:06 to 03:50:36
seed: 1391992
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw4}
  - {name: n2, team: shop, env: prod, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw7}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows: []
  windows: []
  handover: 2760
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n2]}
- Outage: {span: 03:24:57-03:58:26, nodes: [site1]}
- Silence: {span: 03:32:53-03:44:06, matchers: [{label: alertname, values: [haproxy_backend_down]}]}
- LayerFault: {span: 03:32:58-04:06:53, node: n2, layer: PROBE}
- LayerFault: {span: 03:33:06-03:57:55, node: n4, layer: PROXY}
- LayerFault: {span: 03:34:56-03:36:04, node: n4, layer: PROBE}
- Outage: {span: 03:35:45-03:37:24, nodes: [n2, n4]}
- Press: {span: 03:36:35, choice: 225}
- Chosen: {span: 03:36:35, receiver: ops-a-phone, alert: "node_failure site1"}
- Outage: {span: 03:39:15-03:48:15, nodes: [n2, n4]}
