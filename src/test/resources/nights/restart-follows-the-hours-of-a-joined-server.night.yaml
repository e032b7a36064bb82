# A server has paged before it joins an outage. The hours of its row begin again, and a restart brings no earlier step back.
seed: 1327204
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw3}
  - {name: n7, team: db, env: prod, place: sw9}
  - {name: n8, team: db, env: prod, place: sw8}
  - {name: n9, team: shop, env: prod, place: sw7}
  - {name: n10, team: db, env: prod, place: sw3}
  - {name: n11, team: shop, env: prod, place: sw3}
  - {name: n12, team: web, env: test, place: sw1}
  - {name: n13, team: shop, env: test, place: sw8}
  - {name: n14, team: web, env: prod, place: sw5}
  - {name: n15, team: shop, env: prod, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:59:00-27:56:00, receivers: [web-chat], steps: [{to: [web-chat], after: 600, every: 600}], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 600
events:
- Outage: {span: 03:46:03-04:11:39, nodes: [n8, n14]}
- Outage: {span: 03:46:23-04:11:39, nodes: [n9, n11, n2]}
- Restart: {span: 04:01:01}
