# Hours replace a row that has escalated to a rota, and the shift changes. The next person gets a reminder before the step of the new row is due.
seed: 900857
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: test, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw2, appTeam: db}
  - {name: n3, team: shop, env: prod, place: sw3, appTeam: db}
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: n5, team: db, env: prod, place: sw3}
  - {name: n6, team: shop, env: prod, place: sw3}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 600}, {to: [db-oncall, db-lead], after: 1380, every: 1200}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:38:00-09:40:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 360}, {to: [shop-lead], after: 1200}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 300}], groupWait: 30, delay: 120, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 600}, {to: [oncall, manager], after: 1200}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2160
events:
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-a-call, every: 360}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 480}
- ContactMethod: {span: 03:00:00, receiver: shop-b-call, after: 300}
- ContactMethod: {span: 03:00:00, receiver: shop-b-ownpager, onlyCritical: true}
- LayerFault: {span: 03:25:48-03:39:32, node: n2, layer: CACHE}
