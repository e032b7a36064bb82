# somebody off the route is called: ops-a-call gets "fired node_failure n2" at 03:37 (reminder: still not acknowledged)
seed: 1341928
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw3, appTeam: db}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:28:00-27:18:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 600}], groupWait: 30, delay: 180, groupBy: "", unless: []}
  windows: []
  handover: 2400
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 120, every: 720, onlyCritical: true}
- Outage: {span: 03:10:59-03:45:51, nodes: [n2]}
