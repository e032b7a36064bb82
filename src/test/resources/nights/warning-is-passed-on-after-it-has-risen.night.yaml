# a route is not told: the disk of n1 is full, and shop-oncall does not know from 03:37 to 03:38:30
seed: 1408770
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:37:00-27:33:00, receivers: [shop-chat, shop-oncall], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 03:37:00-27:33:00, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 300}], delay: 180, groupBy: "", unless: [[{label: node, values: [n1]}]]}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 180}, {to: [manager], after: 720, every: 1200}], groupWait: 30, delay: 60, groupBy: "", unless: []}
  windows: []
  handover: 4920
events:
- Outage: {span: 03:26:57-03:43:13, nodes: [n3]}
- FullDisk: {span: 03:28:07-03:43:23, node: n1, criticalFrom: 2001}
- Answer: {span: 03:30:38, choice: 871}
- Chosen: {span: 03:30:38, receiver: shop-a-phone, alert: "disk_usage n1/prod,n1:9100,node,/data,sw2"}
- HandBack: {span: 03:35:28, kind: PASS_ON, choice: 892, lasts: 360}
