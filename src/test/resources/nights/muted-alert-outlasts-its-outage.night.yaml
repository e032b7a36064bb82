# somebody off the route is informed: slack gets "resolved HighErrorRate n15{team=shop}" at 03:56:01 (back to normal)
seed: 1378964
installation:
  teams: [db, shop]
  nodes:
  - {name: n7, team: db, env: prod, place: sw6}
  - {name: n9, team: db, env: test, place: sw5}
  - {name: n11, team: shop, env: prod, place: sw7}
  - {name: n12, team: shop, env: prod, place: sw3}
  - {name: n13, team: shop, env: prod, place: sw6}
  - {name: n14, team: db, env: prod, place: sw9, appTeam: shop}
  - {name: n15, team: db, env: prod, place: sw4}
  - {name: n16, team: db, env: test, place: sw2}
  - {name: n17, team: shop, env: prod, place: sw4}
  - {name: n18, team: shop, env: prod, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:38:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 300}, {to: [shop-lead], after: 1380}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 600
events:
- Silence: {span: 03:03:14-03:36:44, matchers: [{label: switch, values: [sw2]}]}
- Outage: {span: 03:31:18-04:01:39, nodes: [n12]}
- Outage: {span: 03:31:18-03:49:01, nodes: [n7, n9, n15, n16]}
- Firing: {span: 03:32:05-03:56:01, name: HighErrorRate, node: n15, labels: {instance: n15:8003, job: service-8003, severity: critical, team: shop}}
