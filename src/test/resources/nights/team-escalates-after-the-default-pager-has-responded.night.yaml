# an acknowledged alert escalates: ops-a-phone gets "escalated nodes_down n10 and others" at 03:39:24 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1420265
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n10, team: db, env: prod, place: sw4}
  - {name: n24, team: db, env: prod, place: sw4}
  - {name: n25, team: shop, env: prod, place: sw9}
  - {name: n17, team: web, env: prod, place: sw1}
  - {name: n20, team: web, env: prod, place: sw9}
  - {name: n9, team: shop, env: prod, place: sw2}
  - {name: n8, team: web, env: prod, place: sw7}
  - {name: n4, team: web, env: prod, place: sw6}
  - {name: n2, team: web, env: prod, place: sw6}
  - {name: n32, team: web, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 180}, {to: [db-oncall, db-lead], after: 1260}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-pager], steps: [{to: [web-oncall], after: 480}], groupBy: "", unless: []}
  windows: []
  handover: 3360
events:
- Outage: {span: 03:34:04-03:44:04, nodes: [n10, n24, n25, n17, n20]}
- OutageResponse: {span: 03:36:49, kind: ACKNOWLEDGE, choice: 620}
- Chosen: {span: 03:36:49, receiver: pagerduty, alert: "nodes_down n10 and others"}
