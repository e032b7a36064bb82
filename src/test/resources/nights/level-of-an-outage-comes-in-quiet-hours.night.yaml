# a warning comes in quiet hours: db-a-phone gets "escalated nodes_down n15 and others" at 03:23:13 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1328762
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: test, place: sw2}
  - {name: n2, team: web, env: prod, place: sw4}
  - {name: n3, team: web, env: test, place: sw6}
  - {name: n4, team: db, env: prod, place: sw5}
  - {name: n5, team: db, env: prod, place: sw2}
  - {name: n6, team: db, env: test, place: sw2}
  - {name: n7, team: web, env: test, place: sw1}
  - {name: n8, team: shop, env: prod, place: sw5}
  - {name: n9, team: web, env: prod, place: sw2}
  - {name: n10, team: shop, env: prod, place: sw6}
  - {name: n11, team: web, env: prod, place: sw3}
  - {name: n12, team: shop, env: prod, place: sw4}
  - {name: n13, team: web, env: prod, place: sw6}
  - {name: n14, team: db, env: prod, place: sw5}
  - {name: n15, team: db, env: prod, place: sw6}
  - {name: n16, team: web, env: prod, place: sw6}
  - {name: n17, team: shop, env: prod, place: sw5}
  - {name: n18, team: shop, env: prod, place: sw4}
  - {name: n19, team: shop, env: prod, place: sw6, appTeam: db}
  - {name: n20, team: db, env: test, place: sw5}
  - {name: n21, team: db, env: prod, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 04:17:00-28:04:00, receivers: [db-chat, db-oncall], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 04:17:00-28:04:00, receivers: [shop-chat, shop-oncall], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 04:17:00-28:04:00, receivers: [shop-pager], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 04:04:00-04:17:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:20:00-03:31:00, receivers: [web-chat, web-oncall], steps: [{to: [web-chat], after: 300, every: 300}], groupWait: 30, continues: true, groupBy: none, unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:31:00-13:31:00, receivers: [noc, web-lead], steps: [{to: [noc], after: 3420, every: 3420}], groupWait: 30, groupBy: none, unless: []}
  windows: []
  handover: 5040
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 240}
- QuietHours: {span: 03:00:00-03:52:00, person: db-a}
- ContactMethod: {span: 03:00:00, receiver: web-a-phone, every: 600}
- ContactMethod: {span: 03:00:00, receiver: web-a-call, every: 240, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-b-phone, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-b-call, every: 660, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-lead-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 720}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 420, every: 240}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: manager-phone, every: 240}
- ContactMethod: {span: 03:00:00, receiver: manager-call, after: 180, every: 600}
- ContactMethod: {span: 03:00:00, receiver: manager-ownpager}
- LostExporter: {span: 03:12:39-03:33:10, node: n16}
- LostExporter: {span: 03:12:39-03:33:10, node: n15}
- LostExporter: {span: 03:12:39-03:33:10, node: n9}
- LostExporter: {span: 03:12:39-03:33:10, node: n3}
- LostExporter: {span: 03:12:39-03:33:10, node: n20}
- LostExporter: {span: 03:12:39-03:33:10, node: n2}
- LostExporter: {span: 03:12:39-03:33:10, node: n18}
- Outage: {span: 03:23:10-03:33:10, nodes: [n16, n15, n9, n3, n20, n2, n18]}
