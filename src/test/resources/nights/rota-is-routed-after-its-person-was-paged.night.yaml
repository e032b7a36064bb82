# a route is not told: n2 is dead, and db-oncall does not know from 03:38:51 to 03:40:21
seed: 1100410
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n5, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 600}, {to: [manager], after: 1080, every: 720}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1920
events:
- Outage: {span: 03:18:18-03:45:34, nodes: [n2, n5]}
- Answer: {span: 03:21:34, choice: 631}
- Chosen: {span: 03:21:34, receiver: noc, alert: "nodes_unreachable switch sw1"}
- HandBack: {span: 03:30:07, kind: PASS_ON, choice: 163, lasts: 420}
- Edit: {span: 03:38:51, rows: [{labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 420}, {to: [db-oncall, db-lead], after: 1320}], groupWait: 30, groupBy: "", unless: []}, {labels: [], receivers: [noc], steps: [{to: [oncall], after: 600}, {to: [manager], after: 1080, every: 720}], groupWait: 30, groupBy: "", unless: []}]}
