# a response covers what was not shown: nodes_unreachable switch sw2 stands, and pagerduty does not know from 03:53:51 to 03:55:21
seed: 1403340
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n5, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:25:00-09:40:00, receivers: [db-chat, db-oncall], steps: [], groupWait: 30, delay: 180, groupBy: "", unless: [], zone: Asia/Kathmandu}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 300}, {to: [shop-lead], after: 1440, every: 1080}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 300
events:
- Outage: {span: 03:45:39-04:20:47, nodes: [n3, n5]}
- Answer: {span: 03:51:11, choice: 616}
- Chosen: {span: 03:51:11, receiver: db-b-phone, alert: "nodes_unreachable switch sw2"}
- Answer: {span: 03:53:51, choice: 573}
- HandBack: {span: 03:53:51, kind: PASS_ON, choice: 828}
- Chosen: {span: 03:53:51, receiver: shop-pager, alert: "nodes_unreachable switch sw2"}
