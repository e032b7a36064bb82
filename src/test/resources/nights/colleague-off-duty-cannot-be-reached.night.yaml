# the next person is not tried: n20 is dead, and db-b is not told from 03:59:07 to 04:00:07
seed: 1383428
installation:
  teams: [db, shop]
  nodes:
  - {name: n6, team: db, env: test, place: sw2}
  - {name: n14, team: shop, env: prod, place: sw2}
  - {name: n20, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager], steps: [{to: [db-oncall], after: 540}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 540}, {to: [shop-oncall, shop-lead], after: 1440, every: 600}], groupBy: "", unless: []}
  windows: []
  handover: 540
events:
- Firing: {span: 03:39:20-04:20:31, name: AppServerDown, node: n6, labels: {instance: n6:8002, job: service-8002, severity: critical, team: shop}}
- Outage: {span: 03:40:46-04:14:10, nodes: [n20, n14]}
- Answer: {span: 03:42:31, choice: 439}
- Chosen: {span: 03:42:31, receiver: pagerduty, alert: "nodes_unreachable switch sw2"}
- HandBack: {span: 03:54:07, kind: PASS_ON, choice: 135, lasts: 360}
- DeadMethod: {span: 03:57:24-05:13:24, receiver: db-a-phone}
