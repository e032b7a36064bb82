# a call is repeated: web-lead-phone gets "escalated nodes_down n10 and others" at 04:26:30 (No acknowledgment after 21 minutes; to web-lead)
seed: 1379704
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: test, place: sw4}
  - {name: n5, team: db, env: prod, place: sw3, appTeam: shop}
  - {name: n6, team: web, env: prod, place: sw4}
  - {name: n7, team: shop, env: test, place: sw5}
  - {name: n8, team: web, env: prod, place: sw5}
  - {name: n9, team: shop, env: test, place: sw5}
  - {name: n10, team: shop, env: prod, place: sw4}
  - {name: n11, team: shop, env: prod, place: sw3}
  - {name: n12, team: web, env: prod, place: sw5}
  - {name: n13, team: db, env: test, place: sw1}
  - {name: n14, team: web, env: prod, place: sw1}
  - {name: n15, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager, shop-oncall], steps: [{to: [shop-oncall], after: 300}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:49:00-09:40:00, receivers: [web-chat, web-oncall], steps: [{to: [web-oncall], after: 300}, {to: [web-lead], after: 1260, every: 660}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 5340
events:
- ContactMethod: {span: 03:00:00, receiver: shop-a-call, after: 180}
- ContactMethod: {span: 03:00:00, receiver: web-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: web-lead-call, after: 240, onlyCritical: true}
- Outage: {span: 03:48:27-03:50:20, nodes: [n3, n14, n10, n12, n6, n11]}
- Outage: {span: 03:51:32-03:52:43, nodes: [n3, n14, n10, n12, n6, n11]}
- Outage: {span: 03:53:36-03:54:59, nodes: [n3, n14, n10, n12, n6, n11]}
- Outage: {span: 03:56:32-03:57:33, nodes: [n3, n14, n10, n12, n6, n11]}
- Answer: {span: 03:57:05, choice: 392}
- Chosen: {span: 03:57:05, receiver: slack, alert: "nodes_unreachable switch sw4"}
- Answer: {span: 03:57:13, choice: 77}
- Chosen: {span: 03:57:13, receiver: web-a-phone, alert: "nodes_down n10 and others"}
- Answer: {span: 03:57:30, choice: 123}
- Chosen: {span: 03:57:30, receiver: slack, alert: "nodes_down n10 and others"}
- Outage: {span: 03:58:47-04:30:30, nodes: [n3, n14, n10, n12, n6, n11]}
- HandBack: {span: 03:59:12, kind: CHANGE_DURATION, choice: 56, lasts: 120}
- Answer: {span: 03:59:32, choice: 23}
- Chosen: {span: 03:59:32, receiver: shop-a-call, alert: "nodes_down n10 and others"}
- HandBack: {span: 04:02:57, kind: WITHDRAW, choice: 756, lasts: 360}
- Answer: {span: 04:03:03, choice: 73}
- Chosen: {span: 04:03:03, receiver: shop-a-phone, alert: "nodes_unreachable switch sw4"}
- HandBack: {span: 04:05:10, kind: PASS_ON, choice: 639, lasts: 420}
- HandBack: {span: 04:07:30, kind: CHANGE_DURATION, choice: 16, lasts: 180}
