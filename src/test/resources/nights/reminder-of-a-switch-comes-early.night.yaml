# a call is repeated: manager/call gets "fired nodes_unreachable switch sw2" at 04:26 (reminder: still not acknowledged)
seed: 1335770
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n4, team: web, env: prod, place: sw1}
  - {name: n5, team: web, env: prod, place: sw2}
  - {name: n6, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 04:04:00-27:53:00, receivers: [db-chat], groupWait: 30, continues: true, groupBy: none, unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, hours: 04:04:00-27:53:00, receivers: [db-pager, db-oncall], steps: [{to: [db-oncall], after: 480}, {to: [db-oncall, db-lead], after: 1320}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 04:04:00-27:53:00, receivers: [web-chat, web-pager, web-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 180}, {to: [manager], after: 1320, every: 1020}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 360
events:
- ContactMethod: {span: 03:00:00, receiver: db-b-call, after: 240, every: 420}
- ContactMethod: {span: 03:00:00, receiver: db-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: web-b/push, every: 240}
- ContactMethod: {span: 03:00:00, receiver: web-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: ops-b-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: manager/push}
- ContactMethod: {span: 03:00:00, receiver: manager/call, after: 60, every: 480}
- ContactMethod: {span: 03:00:00, receiver: manager-ownpager}
- Outage: {span: 03:14:51-03:35:57, nodes: [n5, n6]}
- Answer: {span: 03:17:10, choice: 927}
- Chosen: {span: 03:17:10, receiver: noc, alert: "nodes_unreachable switch sw2"}
- HandBack: {span: 03:28:34, kind: WITHDRAW, choice: 866, lasts: 240}
- Outage: {span: 03:47:53-04:30:46, nodes: [n5, n6]}
- FullDisk: {span: 03:47:53-04:30:46, node: n1, criticalFrom: 3677}
- Answer: {span: 03:55:42, choice: 705}
- HandBack: {span: 03:55:42, kind: PASS_ON, choice: 47, lasts: 60}
- Chosen: {span: 03:55:42, receiver: noc, alert: "disk_usage n1/prod,n1:9100,node,/data,sw1"}
