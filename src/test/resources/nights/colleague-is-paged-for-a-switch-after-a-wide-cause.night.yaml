# a call is not due: shop-b-phone gets "fired nodes_unreachable switch sw1" at 03:29:12 (switch sw1 may be down: n1 and n2 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1354183
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:40:00-27:31:00, receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 600}, {to: [shop-oncall, shop-lead], after: 1260}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2340
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Outage: {span: 03:07:36-03:13:24, nodes: [n3]}
- Answer: {span: 03:10:39, choice: 678}
- Chosen: {span: 03:10:39, receiver: shop-chat, alert: "node_failure n3"}
- HandBack: {span: 03:12:22, kind: PASS_ON, choice: 568, lasts: 180}
- Outage: {span: 03:22:51-03:28:42, nodes: [n3]}
- Outage: {span: 03:25:59-03:48:17, nodes: [n1, n2]}
