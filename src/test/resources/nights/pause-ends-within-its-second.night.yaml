# a response covers what was not shown: nodes_unreachable switch sw1 stands, and pagerduty does not know from 03:07:18 to 03:08:48
seed: 940870
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [noc, db-lead], steps: [{to: [noc], after: 1380, every: 1380}], groupWait: 30, delay: 300, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3960
events:
- Outage: {span: 03:05:57-03:30:00, nodes: [n2, n4]}
- Answer: {span: 03:07:18, choice: 603}
- HandBack: {span: 03:07:18, kind: WITHDRAW, choice: 866, lasts: 60}
- Chosen: {span: 03:07:18, receiver: shop-chat, alert: "nodes_unreachable switch sw1"}
