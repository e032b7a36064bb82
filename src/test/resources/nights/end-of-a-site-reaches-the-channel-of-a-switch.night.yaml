# somebody off the route is informed: slack gets "resolved node_failure site1" at 03:56:09 (back to normal for 30s)
seed: 1307884
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n5, team: shop, env: test, place: sw2}
  - {name: n9, team: web, env: prod, place: sw2}
  - {name: n10, team: db, env: prod, place: sw3}
  - {name: n11, team: web, env: prod, place: sw1}
  - {name: n12, team: shop, env: prod, place: sw3}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:29:00-27:24:00, receivers: [web-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 2820
events:
- DependsOn: {span: 03:00:00, node: site1, upstream: [n10]}
- Outage: {span: 03:29:39-03:41:39, nodes: [n10]}
- Outage: {span: 03:29:40-03:55:39, nodes: [site1]}
- Silence: {span: 03:33:31-04:13:26, matchers: [{label: node, values: [n12]}]}
- Outage: {span: 03:34:01-04:08:48, nodes: [n12]}
