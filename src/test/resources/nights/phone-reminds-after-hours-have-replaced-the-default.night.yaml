# a call is not due: ops-a-phone gets "fired node_failure n3" at 03:38:50 (reminder: still not acknowledged)
seed: 1397652
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: web, env: prod, place: sw2, appTeam: db}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 02:00:00-03:34:00, receivers: [web-chat, web-oncall], groupWait: 30, groupBy: switch, unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 600}, {to: [oncall, manager], after: 1440, every: 660}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2160
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 540, onlyCritical: true}
- Outage: {span: 03:14:15-03:48:47, nodes: [n3]}
