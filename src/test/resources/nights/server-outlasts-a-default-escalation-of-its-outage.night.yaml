# somebody off the route is called: ops-a-phone gets "fired node_failure n28" at 03:32:15 (n28 is down: nothing heard since 03:31 UTC, n28:9100 cannot be reached (flapping, 40 %: only its escalation is notified until its state is stable))
seed: 1370544
installation:
  teams: [db, shop]
  nodes:
  - {name: n28, team: shop, env: prod, place: sw6}
  - {name: n23, team: db, env: prod, place: sw9}
  - {name: n1, team: shop, env: prod, place: sw12}
  - {name: n7, team: shop, env: prod, place: sw10}
  - {name: n32, team: db, env: prod, place: sw5}
  - {name: n10, team: db, env: test, place: sw9}
  - {name: n22, team: shop, env: prod, place: sw4}
  - {name: n4, team: db, env: prod, place: sw8}
  - {name: n5, team: shop, env: prod, place: sw1}
  - {name: n13, team: shop, env: prod, place: sw1}
  - {name: n8, team: shop, env: test, place: sw12}
  - {name: n20, team: shop, env: prod, place: sw6}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:17:00-03:31:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 420}, {to: [db-lead], after: 960}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:27:00-27:20:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 360}, {to: [shop-lead], after: 1200, every: 840}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3660
events:
- Outage: {span: 03:15:42-03:16:59, nodes: [n28, n23, n1, n7, n32, n10, n22]}
- Outage: {span: 03:21:10-03:23:03, nodes: [n28, n23, n1, n7, n32, n10, n22]}
- Outage: {span: 03:23:58-03:25:11, nodes: [n28, n23, n1, n7, n32, n10, n22]}
- Outage: {span: 03:26:15-03:28:29, nodes: [n28, n23, n1, n7, n32, n10, n22]}
- Outage: {span: 03:31:40-03:38:40, nodes: [n28]}
