# somebody off the route is called: manager-call gets "fired node_failure n4" at 03:33:11 (reminder: still not acknowledged)
seed: 1374792
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: db, env: prod, place: sw1, appTeam: shop}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 600}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:26:00-03:59:00, receivers: [shop-chat, shop-lead], steps: [{to: [shop-chat], after: 300, every: 300}], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 3240
events:
- ContactMethod: {span: 03:00:00, receiver: manager-call, after: 300, every: 420}
- Outage: {span: 03:05:36-03:37:38, nodes: [n4]}
