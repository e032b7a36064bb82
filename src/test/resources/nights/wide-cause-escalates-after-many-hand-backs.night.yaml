# an acknowledged alert escalates: slack gets "escalated nodes_unreachable tocsin" at 03:20:55 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1360602
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw3}
  - {name: n2, team: db, env: prod, place: sw3}
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw3}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [], groupWait: 30, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3060
events:
- ContactMethod: {span: 03:00:00, receiver: db-b-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: manager-call, every: 360}
- ContactMethod: {span: 03:00:00, receiver: manager-ownpager}
- Silence: {span: 03:07:53-03:27:30, matchers: [{label: node, values: [n1]}]}
- Outage: {span: 03:08:41-03:33:40, nodes: [site2, site1, n1, n2]}
- Answer: {span: 03:09:51, choice: 72}
- Chosen: {span: 03:09:51, receiver: db-a-phone, alert: "nodes_unreachable tocsin"}
- Answer: {span: 03:10:12, choice: 48}
- Chosen: {span: 03:10:12, receiver: ops-a-ownpager, alert: "nodes_unreachable tocsin"}
- HandBack: {span: 03:12:44, kind: CHANGE_DURATION, choice: 596, lasts: 420}
- HandBack: {span: 03:13:00, kind: WITHDRAW, choice: 305}
- LostExporter: {span: 03:13:32-03:36:13, node: n4}
- HandBack: {span: 03:14:16, kind: PASS_ON, choice: 370, lasts: 240}
- Answer: {span: 03:14:56, choice: 48}
- Chosen: {span: 03:14:56, receiver: db-b-ownpager, alert: "nodes_unreachable tocsin"}
- HandBack: {span: 03:15:55, kind: WITHDRAW, choice: 575, lasts: 60}
- Answer: {span: 03:18:05, choice: 712}
- Chosen: {span: 03:18:05, receiver: manager-ownpager, alert: "nodes_unreachable tocsin"}
