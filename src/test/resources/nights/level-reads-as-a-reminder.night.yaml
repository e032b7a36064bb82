# a call is repeated: manager-phone gets "fired node_failure n3" at 03:48:55 (reminder: still not acknowledged)
seed: 1360150
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [], groupWait: 30, delay: 120, groupBy: "", unless: [[{label: team, values: [db]}, {label: severity, values: [warning]}]]}
  windows: []
  handover: 2100
events:
- ContactMethod: {span: 03:00:00, receiver: shop-a/push, every: 300}
- ContactMethod: {span: 03:00:00, receiver: shop-a/sms, every: 480}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, every: 600}
- LateClock: {span: 03:00:00, millis: 274}
- Outage: {span: 03:17:26-03:57:31, nodes: [n3]}
- Firing: {span: 03:22:42-03:58:01, name: QueueStuck, node: n3, labels: {instance: n3:8038, job: service-8038, severity: critical, team: db}}
- Answer: {span: 03:28:29, choice: 490}
- Chosen: {span: 03:28:29, receiver: slack, alert: "node_failure n3"}
- HandBack: {span: 03:32:55, kind: CHANGE_DURATION, choice: 387, lasts: 360}
