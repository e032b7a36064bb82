# A likely cause follows the alert that paged first. It must stay in that group when its leader escalates.
seed: 810848
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw1}
  - {name: n2, team: web, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 3840
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n4, unknown]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n1]}
- LayerFault: {span: 03:29:14-03:41:45, node: n2, layer: PROBE}
- LayerFault: {span: 03:30:00-03:47:38, node: n1, layer: PROBE}
