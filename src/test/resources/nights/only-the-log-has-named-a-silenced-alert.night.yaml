# a response covers what was not shown: n4 has haproxy_backend_down, and noc does not know from 03:13:57 to 03:15:57
seed: 1120372
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [noc], steps: [{to: [noc], after: 2220, every: 2220}], delay: 60, groupBy: "", unless: []}
  windows: []
  handover: 2280
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n1]}
- Silence: {span: 03:08:39-03:13:57, matchers: [{label: node, values: [n4]}]}
- LayerFault: {span: 03:09:23-03:36:54, node: n4, layer: PROXY}
- LayerFault: {span: 03:09:42-03:27:05, node: n1, layer: PROBE}
- Answer: {span: 03:13:42, choice: 607}
- Chosen: {span: 03:13:42, receiver: noc, alert: "component_unhealthy n1/site{env=prod, instance=n1:9100, job=node, switch=sw1}"}
