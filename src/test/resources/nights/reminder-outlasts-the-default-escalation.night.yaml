# a call is not due: ops-a-phone gets "fired node_failure n2" at 03:51:17 (reminder: still not acknowledged)
seed: 950338
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw2, appTeam: db}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 540}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:28:00-03:44:00, receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [], steps: [], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 1320
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 480}
- Outage: {span: 03:27:42-03:56:01, nodes: [n2]}
