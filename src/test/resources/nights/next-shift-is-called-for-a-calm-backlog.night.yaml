# an alert escalates while its readings are normal: db-b-phone gets "escalated backlog n2/backlog_bytes{env=prod, instance=n2:9100, job=node, switch=sw2}" at 03:45:54 (db-b is on call now, in place of db-a)
seed: 1393553
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:28:00-09:40:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 420}, {to: [db-oncall, db-lead], after: 1200, every: 1080}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2460
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-call, after: 420, every: 360, onlyCritical: true}
- SteadyScrapes: {span: 03:00:00, every: 30}
- Backlog: {span: 03:22:39-03:23:48, node: n2}
- Backlog: {span: 03:27:04-03:28:13, node: n2}
- Backlog: {span: 03:31:29-03:32:38, node: n2}
- Backlog: {span: 03:35:54-03:37:03, node: n2}
- Backlog: {span: 03:40:19-03:41:28, node: n2}
