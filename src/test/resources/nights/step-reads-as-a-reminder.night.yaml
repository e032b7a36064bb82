# a call is repeated: shop-lead-phone gets "fired nodes_unreachable switch sw3" at 03:50:18 (reminder: still not acknowledged)
seed: 1354175
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:10:00-03:38:00, receivers: [db-chat, db-oncall], steps: [{to: [db-oncall], after: 240}, {to: [db-oncall, db-lead], after: 1380, every: 1080}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:25:00-04:13:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 300}, {to: [shop-oncall, shop-lead], after: 1380, every: 780}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4800
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 480, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-a-call, every: 420}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 180, every: 480, onlyCritical: true}
- LateClock: {span: 03:00:00, millis: 60}
- Silence: {span: 03:24:38-03:27:18, matchers: [{label: switch, values: [sw3]}]}
- Outage: {span: 03:24:39-03:53:25, nodes: [n1, n4]}
