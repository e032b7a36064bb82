# somebody off the route is called: manager-phone gets "fired nodes_down n10 and others" at 03:30:12 (reminder: still not acknowledged)
seed: 1399154
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: test, place: sw5}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n8, team: db, env: prod, place: sw1}
  - {name: n10, team: shop, env: prod, place: sw2}
  - {name: n12, team: shop, env: prod, place: sw2}
  - {name: n13, team: shop, env: test, place: sw2}
  - {name: n14, team: db, env: prod, place: sw4}
  - {name: n15, team: shop, env: prod, place: sw5}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], steps: [{to: [db-oncall], after: 480}, {to: [db-lead], after: 1140, every: 1080}], groupWait: 30, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:29:00, receivers: [shop-chat, shop-oncall], groupWait: 30, delay: 60, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 240}, {to: [shop-oncall, shop-lead], after: 840, every: 780}], groupWait: 30, delay: 240, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 300}], groupWait: 30, delay: 240, groupBy: none, unless: []}
  windows: []
  handover: 3600
events:
- ContactMethod: {span: 03:00:00, receiver: manager-phone, every: 420}
- Outage: {span: 03:07:00-03:36:07, nodes: [n8, n10, n3]}
- Outage: {span: 03:07:37-03:52:07, nodes: [site2, site1]}
