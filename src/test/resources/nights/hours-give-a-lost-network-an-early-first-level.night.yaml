# a call is not due: ops-a-phone gets "escalated nodes_unreachable tocsin" at 03:12:56 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1428244
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw6}
  - {name: n17, team: shop, env: prod, place: sw2, appTeam: db}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:12:00-03:42:00, receivers: [db-chat], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [noc], steps: [{to: [noc], after: 1980, every: 1980}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 360}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4680
events:
- Outage: {span: 03:06:38-03:34:30, nodes: [n17]}
- Outage: {span: 03:07:36-03:34:30, nodes: [n1]}
