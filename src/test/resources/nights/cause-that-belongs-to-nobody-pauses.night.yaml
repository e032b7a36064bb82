# The only affected team acknowledges a lost quorum that no row routes.
seed: 1871
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw2}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: web, env: prod, place: sw2, appTeam: shop}
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: n5, team: shop, env: prod, place: sw1}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:44:00-03:54:00, receivers: [db-chat], steps: [{to: [db-chat], after: 600, every: 600}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:54:00-13:54:00, receivers: [noc], steps: [{to: [noc], after: 1380, every: 1380}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 240}, {to: [web-lead], after: 1380}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4200
events:
- Outage: {span: 03:04:26-03:35:45, nodes: [n1, n3], prometheus: true}
- Answer: {span: 03:05:10, choice: 869}
- Answer: {span: 03:05:10, choice: 565}
- Chosen: {span: 03:05:10, receiver: ops-a-phone, alert: "quorum_lost default"}
- Chosen: {span: 03:05:10, receiver: web-chat, alert: "nodes_unreachable switch sw2"}
- HandBack: {span: 03:06:09, kind: WITHDRAW, choice: 720, lasts: 300}
- Answer: {span: 03:07:01, choice: 42}
- Chosen: {span: 03:07:01, receiver: web-a-phone, alert: "quorum_lost default"}
- Answer: {span: 03:10:51, choice: 759}
- Chosen: {span: 03:10:51, receiver: manager-phone, alert: "quorum_lost default"}
- HandBack: {span: 03:10:56, kind: WITHDRAW, choice: 962, lasts: 180}
- HandBack: {span: 03:11:59, kind: CHANGE_DURATION, choice: 564, lasts: 300}
