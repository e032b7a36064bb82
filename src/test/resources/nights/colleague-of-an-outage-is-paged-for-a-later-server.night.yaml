# somebody off the route is called: shop-lead-phone gets "fired node_failure n4" at 03:40:15 (n4 is down: nothing heard since 03:37 UTC, n4:9100 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1421184
installation:
  teams: [db, shop]
  nodes:
  - {name: n12, team: shop, env: prod, place: sw12}
  - {name: n6, team: db, env: prod, place: sw10}
  - {name: n14, team: shop, env: prod, place: sw12}
  - {name: n31, team: shop, env: prod, place: sw4}
  - {name: n18, team: db, env: prod, place: sw3}
  - {name: n9, team: db, env: prod, place: sw3}
  - {name: n7, team: db, env: prod, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw10}
  - {name: n20, team: db, env: test, place: sw7}
  - {name: n10, team: db, env: prod, place: sw13}
  - {name: n22, team: db, env: prod, place: sw1}
  - {name: n23, team: db, env: prod, place: sw3}
  - {name: n32, team: db, env: prod, place: sw5}
  - {name: n15, team: shop, env: prod, place: sw3}
  - {name: n26, team: db, env: test, place: sw13}
  - {name: n19, team: db, env: prod, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 420}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2220
events:
- Outage: {span: 03:09:27-03:11:19, nodes: [n12, n6, n14, n31, n18, n9, n7]}
- Outage: {span: 03:12:24-03:14:11, nodes: [n12, n6, n14, n31, n18, n9, n7]}
- Outage: {span: 03:15:50-03:17:42, nodes: [n12, n6, n14, n31, n18, n9, n7]}
- Outage: {span: 03:19:36-03:21:24, nodes: [n12, n6, n14, n31, n18, n9, n7]}
- Outage: {span: 03:25:48-03:27:22, nodes: [n12, n6, n14, n31, n18, n9, n7]}
- Answer: {span: 03:25:48, choice: 831}
- Chosen: {span: 03:25:48, receiver: shop-a-phone, alert: "nodes_unreachable switch sw12"}
- Answer: {span: 03:27:01, choice: 134, lasts: 240}
- Chosen: {span: 03:27:01, receiver: slack, alert: "nodes_down n12 and others"}
- HandBack: {span: 03:28:53, kind: WITHDRAW, choice: 660, lasts: 240}
- Outage: {span: 03:29:02-03:36:02, nodes: [n12, n6, n14, n31, n18, n9, n7]}
- HandBack: {span: 03:30:49, kind: CHANGE_DURATION, choice: 968, lasts: 360}
- HandBack: {span: 03:31:21, kind: PASS_ON, choice: 698, lasts: 420}
- Outage: {span: 03:37:42-03:39:42, nodes: [n12, n6, n14, n31, n18, n9, n7]}
- Outage: {span: 03:37:51-03:44:51, nodes: [n4]}
