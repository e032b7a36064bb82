# a call is not due: shop-a-phone gets "ack_expired node_failure n5" at 03:45:28 (acknowledgement withdrawn by shop-chat)
seed: 1100710
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:38:00-03:56:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 540}, {to: [shop-lead], after: 1260, every: 780}], groupWait: 120, groupBy: "", unless: [[{label: alertname, values: [disk_usage, QueueStuck]}], [{label: env, values: [test]}], [{label: alertname, values: [disk_usage, QueueStuck]}]], zone: Asia/Kathmandu}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 240}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 3720
events:
- Outage: {span: 03:22:24-03:23:18, nodes: [n5]}
- Outage: {span: 03:24:24-03:25:38, nodes: [n5]}
- Outage: {span: 03:27:55-03:29:07, nodes: [n5]}
- Outage: {span: 03:30:05-03:31:12, nodes: [n5]}
- Answer: {span: 03:30:49, choice: 434}
- Chosen: {span: 03:30:49, receiver: shop-a-phone, alert: "node_failure n5"}
- Outage: {span: 03:36:06-04:05:41, nodes: [n5], prometheus: true}
- HandBack: {span: 03:37:46, kind: PASS_ON, choice: 675}
- Answer: {span: 03:43:12, choice: 941}
- Chosen: {span: 03:43:12, receiver: shop-chat, alert: "node_failure n5"}
- HandBack: {span: 03:45:28, kind: WITHDRAW, choice: 705, lasts: 120}
