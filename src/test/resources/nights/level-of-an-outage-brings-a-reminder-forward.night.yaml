# a call is repeated: web-a-phone gets "fired node_failure n8" at 03:18:04 (reminder: still not acknowledged)
seed: 1100287
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n21, team: db, env: prod, place: sw3}
  - {name: n4, team: web, env: prod, place: sw4}
  - {name: n8, team: web, env: prod, place: sw5}
  - {name: n22, team: shop, env: prod, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw4}
  - {name: n6, team: web, env: prod, place: sw6}
  - {name: site6, team: db, env: prod, place: nowhere}
  - {name: site5, team: db, env: prod, place: nowhere}
  - {name: site4, team: db, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-oncall], steps: [{to: [web-chat], after: 900, every: 900}], continues: true, groupBy: "", unless: []}
  windows: []
  handover: 2700
events:
- ContactMethod: {span: 03:00:00, receiver: web-a-phone, every: 360}
- Outage: {span: 03:02:29-03:22:09, nodes: [site4, site3, site2, site1, n21]}
- Outage: {span: 03:02:50-03:07:50, nodes: [n4]}
- Outage: {span: 03:09:29-03:19:29, nodes: [n8]}
