# a call is not due: db-b-phone gets "fired nodes_unreachable switch sw4" at 03:42:44 (reminder: still not acknowledged)
seed: 1375092
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n10, team: web, env: prod, place: sw4}
  - {name: n18, team: db, env: prod, place: sw4}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:37:00-09:40:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 420}, {to: [db-lead], after: 780}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 360}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 360}], groupWait: 30, delay: 60, groupBy: "", unless: []}
  windows: []
  handover: 2340
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, every: 240, onlyCritical: true}
- Outage: {span: 03:19:24-04:11:00, nodes: [n18]}
- Outage: {span: 03:19:24-04:03:05, nodes: [n10]}
