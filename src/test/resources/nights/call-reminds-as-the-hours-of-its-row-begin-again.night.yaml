# a call is not due: web-a-call gets "fired nodes_unreachable switch sw2" at 04:10 (reminder: still not acknowledged)
seed: 1387950
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: db, env: test, place: sw2}
  - {name: n3, team: web, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 04:10:00-27:54:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 540}, {to: [web-oncall, web-lead], after: 1320, every: 600}], groupBy: "", unless: [[{label: env, values: [test]}], [{label: alertname, values: [disk_usage, QueueStuck]}]]}
  - {labels: [], receivers: [noc], steps: [], groupWait: 30, groupBy: "", unless: [[{label: alertname, values: [disk_usage, QueueStuck]}], [{label: env, values: [prod]}]]}
  windows: []
  handover: 4260
events:
- ContactMethod: {span: 03:00:00, receiver: web-a-call, after: 120, every: 360, onlyCritical: true}
- Outage: {span: 03:33:54-04:14:50, nodes: [n2, n3]}
