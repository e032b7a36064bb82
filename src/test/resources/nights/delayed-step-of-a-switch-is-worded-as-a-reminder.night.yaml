# a call is repeated: db-b-phone gets "fired nodes_unreachable switch sw1" at 03:40:26 (reminder: still not acknowledged)
seed: 1401770
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:29:00-03:55:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 180}, {to: [db-lead], after: 1080}], groupWait: 30, delay: 180, groupBy: "", unless: [], zone: Asia/Kathmandu}
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 03:43:00-27:35:00, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 540}], groupWait: 30, groupBy: "", unless: [[{label: team, values: [db]}, {label: severity, values: [warning]}]]}
  windows: []
  handover: 1860
events:
- ContactMethod: {span: 03:00:00, receiver: shop-a/push, every: 300}
- LateClock: {span: 03:00:00, millis: 632}
- Takeover: {span: 03:28:51-04:24:51, rota: shop-oncall, person: shop-a}
- Outage: {span: 03:33:51-03:58:08, nodes: [n4, n6]}
