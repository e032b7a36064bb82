# a call is not due: ops-a-phone gets "fired node_failure n8" at 03:26 (n8 is down: nothing heard since 03:21 UTC, n8:9100 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1386672
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw11}
  - {name: n23, team: db, env: prod, place: sw5}
  - {name: n25, team: db, env: test, place: sw8}
  - {name: n8, team: db, env: prod, place: sw8}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager], steps: [{to: [db-oncall], after: 420}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 360}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4980
events:
- Outage: {span: 03:18:00-03:20:24, nodes: [n2, n23]}
- Outage: {span: 03:19:27-03:25:27, nodes: [n25]}
- Outage: {span: 03:21:43-03:28:43, nodes: [n8]}
