# a response covers what was not shown: n1 is dead, and slack does not know from 03:41:51 to 03:43:21
seed: 1302623
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: n5, team: db, env: prod, place: sw2}
  - {name: n6, team: web, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:59:00-27:54:00, receivers: [shop-chat], steps: [{to: [shop-chat], after: 780, every: 780}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:59:00-27:54:00, receivers: [noc], steps: [{to: [noc], after: 3480, every: 3480}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3060
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Backlog: {span: 03:06:13-04:11:51, node: n5, leaves: true}
- Outage: {span: 03:06:51-03:10:51, nodes: [n1, n4, n5, n6]}
- Outage: {span: 03:11:51-03:15:51, nodes: [n1, n4, n5, n6]}
- Answer: {span: 03:16:54, choice: 274}
- Chosen: {span: 03:16:54, receiver: ops-a-phone, alert: "backlog n5/backlog_bytes{env=prod, instance=n5:9100, job=node, switch=sw2}"}
- HandBack: {span: 03:21:02, kind: PASS_ON, choice: 586, lasts: 420}
- Outage: {span: 03:21:51-03:25:51, nodes: [n1, n4, n5, n6]}
- Answer: {span: 03:25:41, choice: 75}
- Chosen: {span: 03:25:41, receiver: pagerduty, alert: "backlog n5/backlog_bytes{env=prod, instance=n5:9100, job=node, switch=sw2}"}
- Outage: {span: 03:26:51-03:30:51, nodes: [n1, n4, n5, n6]}
- Answer: {span: 03:29:24, choice: 319}
- Chosen: {span: 03:29:24, receiver: slack, alert: "nodes_unreachable switch sw2"}
- Outage: {span: 03:31:51-03:35:51, nodes: [n1, n4, n5, n6]}
- Answer: {span: 03:32:30, choice: 661}
- Chosen: {span: 03:32:30, receiver: slack, alert: "nodes_unreachable switch sw2"}
- HandBack: {span: 03:36:46, kind: PASS_ON, choice: 559}
- Outage: {span: 03:36:51-03:40:51, nodes: [n1, n4, n5, n6]}
- HandBack: {span: 03:37:42, kind: WITHDRAW, choice: 589}
- Answer: {span: 03:38:36, choice: 335}
- Chosen: {span: 03:38:36, receiver: noc, alert: "nodes_unreachable switch sw2"}
- HandBack: {span: 03:39:20, kind: CHANGE_DURATION, choice: 501, lasts: 420}
- Answer: {span: 03:39:33, choice: 663}
- Chosen: {span: 03:39:33, receiver: web-b-phone, alert: "nodes_unreachable switch sw2"}
- HandBack: {span: 03:40:03, kind: CHANGE_DURATION, choice: 866, lasts: 60}
- HandBack: {span: 03:41:41, kind: CHANGE_DURATION, choice: 444, lasts: 420}
- Outage: {span: 03:41:51-03:45:51, nodes: [n1, n4, n5, n6]}
