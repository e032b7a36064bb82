# a response covers what was not shown: site4 is dead, and web-chat does not know from 03:33:35 to 03:35:05
seed: 1340154
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw5}
  - {name: n3, team: web, env: prod, place: sw1}
  - {name: n10, team: db, env: prod, place: sw2}
  - {name: n15, team: web, env: test, place: sw3}
  - {name: n16, team: web, env: test, place: sw5}
  - {name: n17, team: db, env: prod, place: sw6}
  - {name: n18, team: web, env: prod, place: sw4}
  - {name: n19, team: shop, env: prod, place: sw5, appTeam: shop}
  - {name: n20, team: shop, env: prod, place: sw3}
  - {name: n21, team: shop, env: prod, place: sw2}
  - {name: site4, team: web, env: prod, place: nowhere}
  - {name: site3, team: shop, env: prod, place: nowhere}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:18:00-09:40:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 240}, {to: [db-lead], after: 1200, every: 840}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 420}, {to: [shop-lead], after: 1320}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:27:00-04:08:00, receivers: [web-chat], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5040
events:
- Outage: {span: 03:30:16-04:04:38, nodes: [n10, n3, n21, n1, n18]}
- Answer: {span: 03:31:31, choice: 677}
- Chosen: {span: 03:31:31, receiver: web-chat, alert: "nodes_down n1 and others"}
- Restart: {span: 03:32:35}
- Outage: {span: 03:32:38-03:53:55, nodes: [site4]}
