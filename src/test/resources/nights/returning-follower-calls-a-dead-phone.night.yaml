# a failed method is waited for: n1 has redis_down, and db-b-call is not told from 03:44:36 to 03:45:36
seed: 1418514
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-oncall], after: 300}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2340
events:
- LaterCall: {span: 03:00:00, person: db-b, after: 600}
- LayerFault: {span: 03:34:04-03:34:57, node: n1, layer: CACHE}
- LayerFault: {span: 03:42:48-03:50:33, node: n1, layer: DISK}
- LayerFault: {span: 03:44:06-03:50:50, node: n1, layer: CACHE}
- DeadMethod: {span: 03:44:23-05:10:23, receiver: db-b-phone}
