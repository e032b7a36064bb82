# A cause is handed back between two consequences of a team that has heard it is acknowledged.
seed: 54513
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: test, place: sw2}
  - {name: n2, team: shop, env: test, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n5, team: web, env: prod, place: sw1}
  - {name: n6, team: db, env: test, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:16:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 300}, {to: [db-lead], after: 840}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [], groupWait: 120, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 600}, {to: [shop-lead], after: 1500, every: 780}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], groupWait: 120, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 600}, {to: [web-lead], after: 1320, every: 840}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 360}, {to: [oncall, manager], after: 1440, every: 1200}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3480
events:
- Outage: {span: 03:02:44-03:35:51, nodes: [n2, n4, n5]}
- Answer: {span: 03:04:09, choice: 462}
- Chosen: {span: 03:04:09, receiver: web-a-phone, alert: "nodes_unreachable switch sw1"}
- Firing: {span: 03:04:33-03:42:51, name: HighErrorRate, node: n5, labels: {instance: n5:8004, job: service-8004, severity: critical, team: web}}
- Answer: {span: 03:08:43, choice: 891}
- Chosen: {span: 03:08:43, receiver: db-chat, alert: "nodes_unreachable switch sw1"}
- HandBack: {span: 03:09:21, kind: PASS_ON, choice: 241, lasts: 60}
- Answer: {span: 03:09:55, choice: 171}
- Chosen: {span: 03:09:55, receiver: noc, alert: "nodes_unreachable switch sw1"}
- Answer: {span: 03:11:01, choice: 487}
- Firing: {span: 03:12:03-03:13:03, name: CrashLoop, node: n4, labels: {instance: n4:8000, job: service-8000, severity: critical, team: shop}}
- HandBack: {span: 03:13:24, kind: WITHDRAW, choice: 851, lasts: 180}
- Firing: {span: 03:13:57-03:15:05, name: CrashLoop, node: n4, labels: {instance: n4:8000, job: service-8000, severity: critical, team: shop}}
- Firing: {span: 03:16:13-03:42:13, name: CrashLoop, node: n4, labels: {instance: n4:8000, job: service-8000, severity: critical, team: shop}}
- Answer: {span: 03:26:53, choice: 831, lasts: 900}
- Chosen: {span: 03:26:53, receiver: web-chat, alert: "nodes_unreachable switch sw1"}
- Outage: {span: 03:49:25-04:06:42, nodes: [n2, n4, n5], prometheus: true}
- Firing: {span: 03:55:14-04:13:42, name: HighErrorRate, node: n4, labels: {instance: n4:8006, job: service-8006, severity: warning, team: db}}
- Answer: {span: 04:01:15, choice: 533}
- Chosen: {span: 04:01:15, receiver: manager-phone, alert: "nodes_unreachable switch sw1"}
