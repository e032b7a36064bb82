# a call is repeated: db-a/sms gets "fired node_failure n6" at 03:19:50 (n6 is down: nothing heard since 03:14 UTC, n6:9100 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1348590
installation:
  teams: [db, shop]
  nodes:
  - {name: n6, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-chat], after: 600, every: 600}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [noc, db-oncall], steps: [{to: [noc], after: 2820, every: 2820}], groupWait: 30, groupBy: switch, unless: [[{label: env, values: [prod]}]]}
  windows: []
  handover: 3720
events:
- ContactMethod: {span: 03:00:00, receiver: db-a/sms}
- Outage: {span: 03:14:40-03:21:27, nodes: [n6]}
- Firing: {span: 03:17:20-03:21:57, name: QueueStuck, node: n6, labels: {instance: n6:8028, job: service-8028, severity: warning, team: db}}
- Answer: {span: 03:18:55, choice: 808, lasts: 600}
- Chosen: {span: 03:18:55, receiver: db-a/sms, alert: "node_failure n6"}
- Firing: {span: 03:19:50-03:59:39, name: AppServerDown, node: n6, labels: {instance: n6:8001, job: service-8001, severity: critical, team: db}}
