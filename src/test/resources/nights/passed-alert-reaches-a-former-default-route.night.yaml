# somebody off the route is called: ops-b-phone gets "escalated QueueBlocked n4{team=web}" at 03:43:47 (web-pager asks for the next person; to web-a)
seed: 1369603
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: web, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:13:00-03:34:00, receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}
  windows:
  - {span: 02:00:00-03:34:00, matchers: [{label: instance, values: [n4:9100]}]}
  handover: 2160
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:20:00-03:24:00, name: QueueBlocked, node: n4, labels: {instance: n4:9006, job: service-9006, severity: critical, team: web}}
- Firing: {span: 03:25:00-03:29:00, name: QueueBlocked, node: n4, labels: {instance: n4:9006, job: service-9006, severity: critical, team: web}}
- DegradedRaid: {span: 03:26:45-03:48:37, node: n4, leavesAt: 2137}
- Firing: {span: 03:30:00-03:34:00, name: QueueBlocked, node: n4, labels: {instance: n4:9006, job: service-9006, severity: critical, team: web}}
- Edit: {span: 03:32:29, rows: [{labels: [{label: team, values: [web]}], receivers: [web-chat], groupWait: 30, continues: true, groupBy: "", unless: []}, {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-pager], steps: [{to: [web-oncall], after: 300}, {to: [web-oncall, web-lead], after: 1320, every: 840}], groupWait: 30, groupBy: "", unless: []}]}
- Firing: {span: 03:35:00-03:39:00, name: QueueBlocked, node: n4, labels: {instance: n4:9006, job: service-9006, severity: critical, team: web}}
- Answer: {span: 03:36:06, choice: 197}
- Chosen: {span: 03:36:06, receiver: web-pager, alert: "QueueBlocked n4{team=web}"}
- HandBack: {span: 03:43:47, kind: PASS_ON, choice: 78, lasts: 240}
