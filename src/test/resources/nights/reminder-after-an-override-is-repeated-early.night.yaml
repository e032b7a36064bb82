# a call is repeated: ops-a-call gets "fired node_failure n4" at 04:06:24 (reminder: still not acknowledged)
seed: 1121357
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n2, team: db, env: test, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: n6, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:11:00-13:11:00, receivers: [noc, db-oncall], steps: [{to: [noc], after: 3240, every: 3240}], groupBy: switch, unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 480}, {to: [oncall, manager], after: 960, every: 960}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4800
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n2, n3]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n1]}
- ContactMethod: {span: 03:00:00, receiver: db-a-call, every: 240, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 300, every: 540}
- Firing: {span: 03:04:55-03:06:55, name: AppServerDown, labels: {job: service-8002, severity: critical, team: db}}
- Firing: {span: 03:25:24-03:26:15, name: CrashLoop, node: n6, labels: {instance: n6:8003, job: service-8003, severity: critical, team: db}}
- Outage: {span: 03:35:35-03:47:07, nodes: [n1]}
- Outage: {span: 03:36:10-04:19:36, nodes: [n4]}
- Takeover: {span: 03:56:24-04:25:24, rota: db-oncall, person: ops-a}
