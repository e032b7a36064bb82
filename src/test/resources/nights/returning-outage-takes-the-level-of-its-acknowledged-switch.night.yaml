# a call is not due: manager-phone gets "escalated nodes_down n1 and others" at 03:50:01 (No acknowledgment after 15 minutes (the problem comes and goes); to oncall (ops-b), oncall/next (ops-a), manager)
seed: 58
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw6}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw4}
  - {name: n5, team: db, env: prod, place: sw6}
  - {name: n6, team: web, env: prod, place: sw4}
  - {name: n7, team: shop, env: test, place: sw6}
  - {name: n8, team: db, env: prod, place: sw4}
  - {name: n9, team: shop, env: prod, place: sw4}
  - {name: n10, team: shop, env: prod, place: sw2}
  - {name: n11, team: db, env: test, place: sw6}
  - {name: n12, team: web, env: prod, place: sw2}
  - {name: n13, team: web, env: prod, place: sw6}
  - {name: n14, team: db, env: prod, place: sw2}
  - {name: n15, team: web, env: test, place: sw1}
  quorum: []
  rows: []
  windows: []
  handover: 2880
events:
- Edit: {span: 03:29:01, rows: [{labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 600}, {to: [shop-lead], after: 1200, every: 720}], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [web]}], receivers: [web-chat], groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 240}], groupBy: "", unless: []}]}
- Outage: {span: 03:34:41-03:36:18, nodes: [n2, n14, n1, n9, n5, n11, n3]}
- Outage: {span: 03:38:05-03:39:14, nodes: [n2, n14, n1, n9, n5, n11, n3]}
- Answer: {span: 03:38:39, choice: 761}
- Chosen: {span: 03:38:39, receiver: slack, alert: "nodes_unreachable switch sw6"}
- Outage: {span: 03:45:47-04:04:44, nodes: [n2, n14, n1, n9, n5, n11, n3]}
