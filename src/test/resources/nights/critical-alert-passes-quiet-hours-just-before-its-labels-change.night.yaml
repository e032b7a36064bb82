# A node moves to another team in the second in which its switch is reported.
seed: 43046
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n5, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], steps: [], groupWait: 30, continues: true, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 600}, {to: [db-lead], after: 1500}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:21:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 300}, {to: [shop-oncall, shop-lead], after: 1200, every: 840}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [], groupWait: 30, delay: 120, groupBy: none, unless: []}
  windows: []
  handover: 1860
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-a-call, after: 60, every: 660}
- ContactMethod: {span: 03:00:00, receiver: db-a-ownpager}
- QuietHours: {span: 03:00:00-03:40:00, person: db-a}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone, every: 660}
- ContactMethod: {span: 03:00:00, receiver: db-b-call, after: 420, onlyCritical: true}
- QuietHours: {span: 03:00:00-04:09:00, person: db-b}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone, every: 300}
- ContactMethod: {span: 03:00:00, receiver: db-lead-call, every: 480, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-lead-ownpager}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone, every: 660}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 540}
- ContactMethod: {span: 03:00:00, receiver: shop-b-call, after: 60}
- QuietHours: {span: 03:00:00-04:07:00, person: shop-b}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-call, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 240, onlyCritical: true}
- QuietHours: {span: 03:00:00-03:21:00, person: ops-a}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone, every: 480}
- QuietHours: {span: 03:00:00-04:05:00, person: ops-b}
- ContactMethod: {span: 03:00:00, receiver: manager-phone}
- Takeover: {span: 03:20:12-03:33:12, rota: shop-oncall, person: shop-a}
- Takeover: {span: 03:36:02-03:52:02, rota: oncall, person: db-lead}
- Outage: {span: 03:47:20-04:14:08, nodes: [n3, n4, n5]}
- Relabel: {span: 03:47:40, node: n3, team: shop}
- QuietHours: {span: 03:52:00-05:00:00, person: db-lead}
- QuietHours: {span: 04:01:00-05:01:00, person: shop-lead}
- QuietHours: {span: 04:06:00-05:00:00, person: shop-a}
