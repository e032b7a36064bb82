# a call is not due: web-lead-phone gets "fired nodes_down n11 and others" at 03:37:26 (5 of 10 servers went down at 03:01 UTC: n11, n14, n4 and 2 more (you are notified because it causes alerts that are routed to you))
seed: 1375898
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: shop, env: prod, place: sw4}
  - {name: n7, team: web, env: prod, place: sw3}
  - {name: n8, team: web, env: prod, place: sw3}
  - {name: n9, team: web, env: prod, place: sw3}
  - {name: n10, team: web, env: prod, place: sw9}
  - {name: n11, team: shop, env: prod, place: sw1}
  - {name: n12, team: db, env: prod, place: sw7}
  - {name: n13, team: web, env: prod, place: sw7}
  - {name: n14, team: shop, env: prod, place: sw8}
  - {name: n15, team: shop, env: prod, place: sw9}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:29:00-09:40:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 360}, {to: [web-lead], after: 1260, every: 840}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 540}, {to: [web-oncall, web-lead], after: 1080}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 4380
events:
- Silence: {span: 03:01:35-03:37:26, matchers: [{label: node, values: [n14, n9]}]}
- Outage: {span: 03:02:05-03:37:26, nodes: [n14, n9]}
- Outage: {span: 03:02:16-03:37:26, nodes: [n8, n4, n11]}
