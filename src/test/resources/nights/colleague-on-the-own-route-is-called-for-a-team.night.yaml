# A team passes a cause that is acknowledged for everybody to somebody on its own route.
seed: 7902
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n4, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-chat], after: 660, every: 660}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [noc], steps: [{to: [noc], after: 1560, every: 1560}], groupBy: "", unless: []}
  windows: []
  handover: 2460
events:
- Outage: {span: 03:09:24-03:42:56, nodes: [n1]}
- Answer: {span: 03:12:04, choice: 993}
- Chosen: {span: 03:12:04, receiver: db-chat, alert: "node_failure n1"}
- HandBack: {span: 03:13:14, kind: PASS_ON, choice: 45, lasts: 120}
- Firing: {span: 03:13:46-03:49:56, name: HighErrorRate, node: n1, labels: {instance: n1:8002, job: service-8002, severity: critical, team: shop}}
- Answer: {span: 03:16:39, choice: 999, lasts: 300}
- Chosen: {span: 03:16:39, receiver: shop-chat, alert: "node_failure n1"}
- HandBack: {span: 03:22:09, kind: PASS_ON, choice: 154, lasts: 120}
- Firing: {span: 03:27:04-04:08:46, name: AppServerDown, node: n1, labels: {instance: n1:8000, job: service-8000, severity: critical, team: db}}
- Answer: {span: 03:42:42, choice: 297}
- Answer: {span: 03:42:42, choice: 386}
- Chosen: {span: 03:42:42, receiver: shop-chat, alert: "node_failure n1"}
- Chosen: {span: 03:42:42, receiver: db-chat, alert: "node_failure n1"}
- HandBack: {span: 03:42:43, kind: PASS_ON, choice: 890, lasts: 240}
- HandBack: {span: 03:46:06, kind: CHANGE_DURATION, choice: 468, lasts: 420}
- HandBack: {span: 03:53:46, kind: WITHDRAW, choice: 498, lasts: 120}
