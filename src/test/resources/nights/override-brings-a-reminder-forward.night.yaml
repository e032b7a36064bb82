# a call is repeated: ops-a-phone gets "fired HighErrorRate n3{team=db}" at 03:51:18 (reminder: still not acknowledged)
seed: 1304802
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:48:00-04:03:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-chat], after: 420, every: 420}], groupWait: 120, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 4080
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 420}
- Takeover: {span: 03:12:55-03:50:55, rota: shop-oncall, person: ops-b}
- Outage: {span: 03:23:41-03:57:23, nodes: [n4]}
- Answer: {span: 03:31:45, choice: 398}
- Chosen: {span: 03:31:45, receiver: ops-a-phone, alert: "node_failure n4"}
- HandBack: {span: 03:34:01, kind: WITHDRAW, choice: 750, lasts: 360}
- Firing: {span: 03:38:18-04:20:51, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: db}}
