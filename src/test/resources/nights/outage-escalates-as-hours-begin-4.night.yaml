# a call is not due: ops-a-phone gets "escalated nodes_down site1 and others" at 03:43:06 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1120908
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n5, team: db, env: prod, place: sw2}
  - {name: n6, team: shop, env: prod, place: sw3, appTeam: db}
  - {name: site6, team: shop, env: prod, place: nowhere}
  - {name: site5, team: shop, env: prod, place: nowhere}
  - {name: site4, team: shop, env: prod, place: nowhere}
  - {name: site3, team: shop, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:42:00-04:17:00, receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:41:00-13:41:00, receivers: [noc], steps: [{to: [noc], after: 3540, every: 3540}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 480}, {to: [oncall, manager], after: 1200, every: 840}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3720
events:
- Outage: {span: 03:37:31-03:50:50, nodes: [site5, site4, site3, site2, site1]}
