# an acknowledged alert escalates: ops-a-phone gets "escalated nodes_down n1 and others" at 03:26 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1404838
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n5, team: web, env: prod, place: sw5, appTeam: db}
  - {name: n8, team: db, env: prod, place: sw1}
  - {name: n9, team: db, env: prod, place: sw2}
  - {name: n10, team: shop, env: test, place: sw6}
  - {name: n11, team: shop, env: prod, place: sw4}
  - {name: n12, team: db, env: prod, place: sw1}
  - {name: n13, team: shop, env: prod, place: sw3}
  - {name: n14, team: db, env: prod, place: sw6}
  - {name: n15, team: web, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-chat], after: 420, every: 420}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [noc], steps: [{to: [noc], after: 2640, every: 2640}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 540}, {to: [oncall, manager], after: 720, every: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3660
events:
- Outage: {span: 03:20:25-03:42:48, nodes: [n1, n14, n13, n12, n5]}
- Answer: {span: 03:23:50, choice: 229, lasts: 240}
- Chosen: {span: 03:23:50, receiver: noc, alert: "nodes_down n1 and others"}
