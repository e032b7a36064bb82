# a call is not due: ops-a-phone gets "escalated nodes_down n14 and others" at 03:23:01 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1345825
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n15, team: db, env: prod, place: sw3}
  - {name: n17, team: web, env: prod, place: sw10}
  - {name: n14, team: db, env: prod, place: sw3}
  - {name: n20, team: shop, env: prod, place: sw1}
  - {name: n24, team: shop, env: prod, place: sw3}
  - {name: n25, team: web, env: prod, place: sw2}
  - {name: n2, team: db, env: prod, place: sw3}
  - {name: n12, team: shop, env: test, place: sw13}
  - {name: n22, team: db, env: prod, place: sw11}
  - {name: n23, team: db, env: prod, place: sw2}
  - {name: n18, team: shop, env: prod, place: sw8}
  - {name: n29, team: web, env: prod, place: sw10}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [noc], steps: [{to: [noc], after: 2280, every: 2280}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-pager], steps: [{to: [web-oncall], after: 420}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3540
events:
- Outage: {span: 03:16:00-03:22:00, nodes: [n15]}
- Outage: {span: 03:17:41-03:27:41, nodes: [n17, n14, n20, n24, n25]}
