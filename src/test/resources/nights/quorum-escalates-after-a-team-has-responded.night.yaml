# an acknowledged alert escalates: ops-a-phone gets "escalated quorum_lost default" at 03:16:08 (No acknowledgment after 9 minutes; to oncall (ops-a))
seed: 1432037
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: test, place: sw1}
  - {name: n2, team: web, env: prod, place: sw1}
  - {name: n3, team: web, env: test, place: sw1}
  - {name: n4, team: web, env: prod, place: sw1}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 360}, {to: [web-oncall, web-lead], after: 1500}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 540}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3120
events:
- Outage: {span: 03:06:48-03:11:44, nodes: [n1, n3, n4]}
- LayerFault: {span: 03:07:27-03:27:41, node: n1, layer: PROBE}
- Firing: {span: 03:09:30-03:18:44, name: HighErrorRate, node: n1, labels: {instance: n1:8001, job: service-8001, severity: critical, team: db}}
- LayerFault: {span: 03:11:15-03:27:43, node: n2, layer: PROBE}
- Press: {span: 03:12:06, choice: 485}
- Chosen: {span: 03:12:06, receiver: db-chat, alert: "quorum_lost default"}
