# a call is repeated: db-lead-phone gets "fired nodes_unreachable switch sw1" at 03:44:33 (reminder: still not acknowledged)
seed: 1376823
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n7, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], steps: [{to: [db-oncall], after: 300}, {to: [db-lead], after: 960}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 4980
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 660}
- SteadyScrapes: {span: 03:00:00, every: 30}
- LateClock: {span: 03:00:00, millis: 969}
- Outage: {span: 03:27:58-03:51:58, nodes: [n2, n7]}
- Takeover: {span: 03:34:49-04:17:49, rota: db-oncall, person: shop-a}
