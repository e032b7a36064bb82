# An application fails just before its server, under a row with a delay. The second default level comes twice, five minutes apart.
seed: 900715
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n5, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:37:00, receivers: [db-chat, db-oncall], steps: [{to: [db-chat], after: 300, every: 300}], groupWait: 30, continues: true, delay: 180, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:37:00-13:37:00, receivers: [noc, db-oncall], steps: [{to: [noc], after: 2340, every: 2340}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:44:00, receivers: [shop-chat, shop-oncall], groupWait: 30, delay: 300, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows:
  - {span: 02:00:00-03:28:00, matchers: [{label: alertname, values: [InstanceDown]}]}
  handover: 1800
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-a-call, onlyCritical: true}
- QuietHours: {span: 03:00:00-03:27:00, person: db-a}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone, every: 240}
- ContactMethod: {span: 03:00:00, receiver: db-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone}
- ContactMethod: {span: 03:00:00, receiver: db-lead-call, after: 180, every: 420}
- ContactMethod: {span: 03:00:00, receiver: db-lead-ownpager}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-b-call, every: 540, onlyCritical: true}
- QuietHours: {span: 03:00:00-04:00:00, person: shop-b}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 480}
- ContactMethod: {span: 03:00:00, receiver: ops-a-ownpager}
- QuietHours: {span: 03:00:00-03:35:00, person: ops-a}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, after: 180, every: 480, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-b-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: manager-phone, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: manager-call, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: manager-ownpager}
- LateClock: {span: 03:00:00, millis: 464}
- Takeover: {span: 03:08:49-03:16:49, rota: oncall, person: manager}
- Takeover: {span: 03:10:55-03:18:55, rota: shop-oncall, person: db-b}
- Outage: {span: 03:14:53-03:56:36, nodes: [n2]}
- Firing: {span: 03:15:06-04:03:36, name: HighErrorRate, node: n2, labels: {instance: n2:8001, job: service-8001, severity: critical, team: shop}}
- QuietHours: {span: 03:16:00-03:56:00, person: db-lead}
- Firing: {span: 03:18:05-03:57:06, name: QueueStuck, node: n2, labels: {instance: n2:8035, job: service-8035, severity: warning, team: db}}
- Firing: {span: 03:30:39-03:57:06, name: QueueStuck, node: n2, labels: {instance: n2:8034, job: service-8034, severity: critical, team: db}}
- Firing: {span: 03:35:01-03:40:27, name: AppServerDown, node: n2, labels: {instance: n2:8002, job: service-8002, severity: warning, team: shop}}
- Silence: {span: 03:37:54-03:52:51, matchers: [{label: instance, values: [n2:9100]}]}
- Answer: {span: 03:38:01, choice: 760}
- Chosen: {span: 03:38:01, receiver: db-chat, alert: "node_failure n2"}
- Answer: {span: 03:47:13, choice: 324}
- Chosen: {span: 03:47:13, receiver: ops-a-ownpager, alert: "node_failure n2"}
- Answer: {span: 03:50:36, choice: 382}
- Chosen: {span: 03:50:36, receiver: db-chat, alert: "node_failure n2"}
- QuietHours: {span: 03:54:00-04:57:00, person: manager}
- Takeover: {span: 03:59:37-04:24:37, rota: db-oncall, person: db-a}
