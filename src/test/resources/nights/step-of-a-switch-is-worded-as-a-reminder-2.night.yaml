# a call is repeated: db-lead-phone gets "fired nodes_unreachable switch sw3" at 04:05:45 (reminder: still not acknowledged)
seed: 1380652
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: test, place: sw3}
  - {name: n3, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-oncall], after: 300}, {to: [db-oncall, db-lead], after: 840}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4260
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-call, after: 240, every: 540, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: manager-phone, every: 420, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: manager-call, after: 360, onlyCritical: true}
- LateClock: {span: 03:00:00, millis: 571}
- Takeover: {span: 03:28:59-04:26:59, rota: shop-oncall, person: db-a}
- Outage: {span: 03:51:10-04:29:44, nodes: [n1, n3]}
- Takeover: {span: 03:56:06-04:02:06, rota: oncall, person: manager}
