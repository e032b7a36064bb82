# a step is missed: n23 is dead, and shop-oncall is not called by "shop-oncall after 5m" from 03:09:56 to 03:15:56
seed: 1358245
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: db, env: prod, place: sw10}
  - {name: n22, team: db, env: prod, place: sw2}
  - {name: n30, team: db, env: prod, place: sw12}
  - {name: n1, team: db, env: prod, place: sw7}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n7, team: web, env: prod, place: sw12}
  - {name: n15, team: web, env: prod, place: sw3}
  - {name: n17, team: web, env: prod, place: sw4}
  - {name: n23, team: shop, env: prod, place: sw2}
  - {name: n16, team: web, env: prod, place: sw2}
  - {name: n19, team: web, env: prod, place: sw11}
  - {name: n10, team: shop, env: prod, place: sw9}
  - {name: n27, team: web, env: prod, place: sw1}
  - {name: n11, team: web, env: prod, place: sw8}
  - {name: n14, team: shop, env: prod, place: sw4}
  - {name: n13, team: shop, env: prod, place: sw1}
  - {name: n21, team: shop, env: prod, place: sw10}
  - {name: n26, team: db, env: prod, place: sw8}
  - {name: n32, team: db, env: prod, place: sw5}
  - {name: n24, team: web, env: prod, place: sw7}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 300}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-pager], steps: [{to: [web-oncall], after: 180}, {to: [web-lead], after: 1380}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4740
events:
- Outage: {span: 03:08:00-03:14:00, nodes: [n4, n22, n30, n1, n2]}
- OutageResponse: {span: 03:09:19, kind: ACKNOWLEDGE, choice: 192}
- Chosen: {span: 03:09:19, receiver: pagerduty, alert: "nodes_down n1 and others"}
- Outage: {span: 03:09:21-03:18:21, nodes: [n7, n15, n17, n23, n16]}
- Restart: {span: 03:12:31}
- Outage: {span: 03:16:35-03:24:35, nodes: [n2]}
