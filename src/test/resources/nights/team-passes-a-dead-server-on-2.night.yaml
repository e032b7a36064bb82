# a response covers what was not shown: n5 is dead, and pagerduty does not know from 03:58:32 to 04:00:02
seed: 1121740
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 180}], groupWait: 30, groupBy: "", unless: [[{label: env, values: [prod]}], [{label: node, values: [n4]}]]}
  windows: []
  handover: 3720
events:
- ContactMethod: {span: 03:00:00, receiver: manager/sms, every: 480}
- ContactMethod: {span: 03:00:00, receiver: manager/call, onlyCritical: true}
- Takeover: {span: 03:12:53-03:50:53, rota: oncall, person: manager}
- Outage: {span: 03:39:18-04:03:54, nodes: [n5]}
- Firing: {span: 03:44:42-04:04:24, name: QueueStuck, node: n5, labels: {instance: n5:8032, job: service-8032, severity: critical, team: db}}
- Answer: {span: 03:48:53, choice: 366}
- Chosen: {span: 03:48:53, receiver: db-a-phone, alert: "node_failure n5"}
- HandBack: {span: 03:58:32, kind: PASS_ON, choice: 386, lasts: 60}
