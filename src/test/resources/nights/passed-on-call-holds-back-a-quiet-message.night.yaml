# a route is not told: n4 has haproxy_backend_down, and web-oncall does not know from 03:10:20 to 03:11:50
seed: 1350652
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw3}
  - {name: n4, team: web, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-oncall], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 600
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n2]}
- ContactMethod: {span: 03:00:00, receiver: web-a-call, after: 300, every: 360, onlyCritical: true}
- LayerFault: {span: 03:08:01-03:26:04, node: n2, layer: PROXY}
- LayerFault: {span: 03:09:50-03:26:04, node: n4, layer: PROXY}
