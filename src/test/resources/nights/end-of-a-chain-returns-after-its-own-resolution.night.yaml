# resolved is the last word: n4 has haproxy_backend_down, and web-oncall does not know from 03:12:50 to 03:14:20
seed: 1
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw3}
  - {name: n4, team: web, env: prod, place: sw1}
  - {name: n3, team: web, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-oncall], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 6000
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n2]}
- LayerFault: {span: 03:08:01-03:36:04, node: n2, layer: PROXY}
- LayerFault: {span: 03:08:01-03:36:04, node: n3, layer: PROXY}
- LayerFault: {span: 03:09:20-03:11:30, node: n4, layer: PROXY}
- LayerFault: {span: 03:12:20-03:36:04, node: n4, layer: PROXY}
- Answer: {span: 03:10:30, choice: 0}
