# A team is affected again while its row's hours pause. The steps must count from their next beginning.
seed: 39
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: test, place: sw2}
  - {name: n16, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:38:00-27:31:00, receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 480}, {to: [db-lead], after: 1020}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4380
events:
- Outage: {span: 03:30:06-03:31:59, nodes: [n16, n2]}
- Outage: {span: 03:33:45-04:09:03, nodes: [n16, n2]}
