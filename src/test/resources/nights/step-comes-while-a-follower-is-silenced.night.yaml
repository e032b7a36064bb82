# no judge finds it: n2 pages after its silence, although web-chat was shown it and has acknowledged
seed: 1
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw1}
  - {name: n2, team: web, env: prod, place: sw2}
  - {name: n3, team: web, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-pager], steps: [{to: [web-oncall], after: 300}, {to: [web-lead], after: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 6000
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n1]}
- LayerFault: {span: 03:08:00-03:50:00, node: n1, layer: PROXY}
- LayerFault: {span: 03:08:00-03:50:00, node: n2, layer: PROXY}
- LayerFault: {span: 03:08:00-03:50:00, node: n3, layer: PROXY}
- Silence: {span: 03:10:00-03:18:20, matchers: [{label: node, values: [n2]}]}
- Press: {span: 03:15:00, choice: 0}
- Chosen: {span: 03:15:00, receiver: web-chat}
