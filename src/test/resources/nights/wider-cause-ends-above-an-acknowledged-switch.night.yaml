# An application fails below an acknowledged switch. The incident of a wider cause lists it, and may end because the switch covers it.
seed: 810624
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw2}
  - {name: n2, team: web, env: test, place: sw1}
  - {name: n3, team: web, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall, web-lead], steps: [{to: [web-oncall], after: 360}, {to: [web-oncall, web-lead], after: 960, every: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1320
events:
- Outage: {span: 03:44:31-04:03:11, nodes: [n2, n3]}
- Answer: {span: 03:45:53, choice: 445}
- Chosen: {span: 03:45:53, receiver: web-lead-phone, alert: "nodes_unreachable switch sw1"}
- Firing: {span: 03:47:36-04:03:41, name: QueueStuck, node: n3, labels: {instance: n3:8052, job: service-8052, severity: critical, team: shop}}
- Outage: {span: 03:49:12-03:50:22, nodes: [n1]}
