# no judge finds it: n2 pages, although noc was shown it and has acknowledged
seed: 1
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw1}
  - {name: n2, team: web, env: prod, place: sw2}
  - {name: n3, team: web, env: prod, place: sw3}
  - {name: n4, team: web, env: prod, place: sw4}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], steps: [{to: [web-oncall], after: 300}, {to: [web-lead], after: 900}], groupWait: 30, hours: 02:00:00-03:11:00, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-pager, noc], steps: [{to: [web-oncall], after: 300}, {to: [web-lead], after: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 6000
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n1]}
- LayerFault: {span: 03:08:00-03:50:00, node: n1, layer: PROXY}
- LayerFault: {span: 03:10:50-03:50:00, node: n2, layer: PROXY}
- Press: {span: 03:16:00, choice: 0}
- Chosen: {span: 03:16:00, receiver: noc}
