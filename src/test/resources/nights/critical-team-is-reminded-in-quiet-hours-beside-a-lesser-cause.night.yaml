# A cause that is a warning escalates in quiet hours to somebody who has a critical consequence.
seed: 54406
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: test, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw3}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw1, appTeam: db}
  - {name: n5, team: db, env: test, place: sw3}
  - {name: n6, team: shop, env: prod, place: sw1}
  - {name: n7, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 180}, {to: [db-oncall, db-lead], after: 1320, every: 1140}], groupWait: 30, delay: 60, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager, shop-oncall], steps: [{to: [shop-oncall], after: 360}, {to: [shop-lead], after: 780, every: 840}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 360}, {to: [oncall, manager], after: 780}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1860
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 600}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone, every: 240}
- QuietHours: {span: 03:00:00-04:00:00, person: db-b}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone}
- ContactMethod: {span: 03:00:00, receiver: db-lead-call, after: 240, every: 240, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-lead-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-a-ownpager}
- QuietHours: {span: 03:00:00-03:37:00, person: shop-a}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 600}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone, every: 240}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-ownpager}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-b-ownpager}
- QuietHours: {span: 03:00:00-03:27:00, person: ops-b}
- ContactMethod: {span: 03:00:00, receiver: manager-phone}
- QuietHours: {span: 03:00:00-03:56:00, person: manager}
- Firing: {span: 03:19:06-03:55:40, name: HighErrorRate, node: n7, labels: {instance: n7:8001, job: service-8001, severity: warning, team: db}}
- Takeover: {span: 03:25:30-04:08:30, rota: oncall, person: db-b}
- Outage: {span: 03:32:12-04:01:34, nodes: [n5]}
- LostExporter: {span: 03:38:49-03:45:40, node: n6, prometheus: true}
- QuietHours: {span: 03:39:00-04:28:00, person: db-lead}
- Answer: {span: 03:51:56, choice: 504}
- Answer: {span: 03:51:56, choice: 249}
- Answer: {span: 03:51:56, choice: 598}
- Chosen: {span: 03:51:56, receiver: db-chat, alert: "HighErrorRate n7{team=db}"}
- Chosen: {span: 03:51:56, receiver: db-b-phone, alert: "node_failure n5"}
- QuietHours: {span: 03:54:00-04:50:00, person: shop-lead}
- QuietHours: {span: 03:58:00-04:59:00, person: db-a}
