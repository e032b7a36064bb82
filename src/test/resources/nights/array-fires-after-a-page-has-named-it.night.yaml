# An array that a page has named while it was pending must still be told when it fires.
seed: 1435503
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw2, appTeam: db}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: n5, team: shop, env: test, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw2}
  - {name: n7, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:27:00, receivers: [db-chat], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 600}, {to: [db-oncall, db-lead], after: 1200, every: 720}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:41:00-09:40:00, receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 300}, {to: [shop-lead], after: 1260, every: 1020}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3120
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- FullDisk: {span: 03:03:15-03:31:41, node: n7, criticalFrom: 1059}
- DegradedRaid: {span: 03:08:11-03:34:23, node: n2, leavesAt: 743}
- Firing: {span: 03:08:30-03:34:44, name: SlowWrites, node: n2, labels: {instance: n2:9016, job: service-9016, severity: critical, team: shop}}
- Outage: {span: 03:12:23-03:13:10, nodes: [n2]}
- Backlog: {span: 03:22:36-03:30:43, node: n2}
- Firing: {span: 03:29:55-04:09:01, name: HighErrorRate, labels: {job: service-8000, severity: critical, team: db}}
- Backlog: {span: 03:32:49-03:41:01, node: n2}
- Restart: {span: 03:36:52}
- Backlog: {span: 03:43:12-03:51:16, node: n2}
- Firing: {span: 03:43:24-03:46:14, name: AppServerDown, node: n7, labels: {instance: n7:8002, job: service-8002, severity: critical, team: db}}
- Answer: {span: 03:46:12, choice: 881}
- Chosen: {span: 03:46:12, receiver: shop-chat, alert: "backlog n2/backlog_bytes{env=prod, instance=n2:9100, job=node, switch=sw2}"}
- Silence: {span: 03:49:21-04:27:31, matchers: [{label: team, values: [db]}]}
- Answer: {span: 03:51:36, choice: 258, lasts: 480}
- Relabel: {span: 03:51:36, node: n5, team: db}
- Chosen: {span: 03:51:36, receiver: db-a-phone, alert: "HighErrorRate default{team=db}"}
- Backlog: {span: 03:53:25-04:01:36, node: n2}
- Answer: {span: 03:55:34, choice: 16}
- Chosen: {span: 03:55:34, receiver: shop-chat, alert: "backlog n2/backlog_bytes{env=prod, instance=n2:9100, job=node, switch=sw2}"}
- Backlog: {span: 04:03:51-04:11:58, node: n2}
- Backlog: {span: 04:14:11-04:34:11, node: n2}
