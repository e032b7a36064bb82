# Hours give a server of an outage the default escalation. Its first level comes early, as it counts from the beginning of the outage.
seed: 810757
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n6, team: web, env: prod, place: sw2}
  - {name: n8, team: db, env: test, place: sw3}
  - {name: n9, team: shop, env: prod, place: sw3}
  - {name: n10, team: web, env: prod, place: sw2}
  - {name: n11, team: db, env: prod, place: sw5}
  - {name: n12, team: shop, env: prod, place: sw2}
  - {name: n13, team: shop, env: prod, place: sw1}
  - {name: n14, team: web, env: prod, place: sw1}
  - {name: n15, team: shop, env: prod, place: sw1, appTeam: shop}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 420}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4500
events:
- Outage: {span: 03:42:03-04:13:59, nodes: [n6, n12, n11, n9, n13]}
- Edit: {span: 03:48:54, rows: [{labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 540}, {to: [shop-oncall, shop-lead], after: 1020}], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [web]}], hours: 03:49:00-04:36:00, receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}, {labels: [], receivers: [noc], steps: [{to: [oncall], after: 420}], groupWait: 30, groupBy: "", unless: []}]}
