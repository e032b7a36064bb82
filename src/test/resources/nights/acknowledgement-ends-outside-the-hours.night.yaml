# An acknowledgement ends outside the hours of a row.
seed: 5181
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw1, appTeam: shop}
  - {name: n5, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:20:00-04:06:00, receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:13:00-03:29:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 540}, {to: [shop-oncall, shop-lead], after: 1200, every: 1020}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 900
events:
- Outage: {span: 03:10:17-03:54:03, nodes: [n1, n4, n5], prometheus: true}
- Answer: {span: 03:10:36, choice: 393}
- Answer: {span: 03:11:01, choice: 257}
- Chosen: {span: 03:11:01, receiver: slack, alert: "nodes_unreachable tocsin"}
- HandBack: {span: 03:12:21, kind: WITHDRAW, choice: 790, lasts: 180}
- Answer: {span: 03:12:29, choice: 855}
- Chosen: {span: 03:12:29, receiver: shop-a-phone, alert: "nodes_unreachable tocsin"}
- Answer: {span: 03:12:58, choice: 362}
- Answer: {span: 03:14:47, choice: 844}
- HandBack: {span: 03:15:01, kind: CHANGE_DURATION, choice: 305, lasts: 60}
- Answer: {span: 03:15:46, choice: 843}
- Answer: {span: 03:17:36, choice: 852}
- HandBack: {span: 03:17:36, kind: WITHDRAW, choice: 934, lasts: 360}
- Chosen: {span: 03:17:36, receiver: shop-a-phone, alert: "nodes_unreachable tocsin"}
- HandBack: {span: 03:21:16, kind: WITHDRAW, choice: 778, lasts: 360}
- Firing: {span: 03:24:15-03:33:18, name: HighErrorRate, node: n4, labels: {instance: n4:8000, job: service-8000, severity: critical, team: shop}}
- Answer: {span: 03:24:51, choice: 802}
- Chosen: {span: 03:24:51, receiver: shop-chat, alert: "nodes_unreachable tocsin"}
- HandBack: {span: 03:25:32, kind: WITHDRAW, choice: 968}
