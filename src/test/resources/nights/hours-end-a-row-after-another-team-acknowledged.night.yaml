# a call is repeated: web-b-phone gets "escalated nodes_unreachable tocsin" at 03:48 (No acknowledgment after 3 minutes; to web-oncall (web-b))
seed: 1417827
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw2, appTeam: web}
  - {name: n12, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:45:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 420}, {to: [shop-lead], after: 780}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-pager], steps: [{to: [web-oncall], after: 180}], groupBy: "", unless: []}
  windows: []
  handover: 600
events:
- Outage: {span: 03:24:22-03:55:06, nodes: [n3, n12]}
- Press: {span: 03:39:15, choice: 326, late: 58}
- Chosen: {span: 03:39:15, receiver: shop-b-phone, alert: "nodes_unreachable tocsin"}
