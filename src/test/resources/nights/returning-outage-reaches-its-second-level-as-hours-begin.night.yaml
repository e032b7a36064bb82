# a call is not due: manager-phone gets "escalated nodes_down n1 and others" at 04:02:12 (No acknowledgment after 15 minutes (the problem comes and goes); to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1345297
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw4}
  - {name: n6, team: db, env: prod, place: sw4}
  - {name: n7, team: db, env: prod, place: sw6}
  - {name: n10, team: db, env: prod, place: sw2}
  - {name: n11, team: db, env: prod, place: sw8}
  - {name: n12, team: web, env: prod, place: sw1}
  - {name: n13, team: db, env: prod, place: sw4}
  - {name: n14, team: web, env: prod, place: sw3}
  - {name: n15, team: db, env: test, place: sw9}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 04:02:00-27:56:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 600}, {to: [db-lead], after: 1380, every: 900}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 04:02:00-27:56:00, receivers: [shop-chat], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 600
events:
- Outage: {span: 03:46:52-03:48:19, nodes: [n6, n1, n2, n10, n7]}
- Answer: {span: 03:47:35, choice: 120}
- Chosen: {span: 03:47:35, receiver: pagerduty, alert: "nodes_unreachable switch sw4"}
- Outage: {span: 03:54:28-04:17:49, nodes: [n1, n2, n10, n13, n7]}
