# a step is missed: n2 is dead, and shop-oncall is not called by "shop-oncall after 4m" from 03:10 to 03:15
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 7200
events:
- Outage: {span: 03:02:00-03:19:00, nodes: [n1]}
- Firing: {span: 03:06:00-03:19:00, name: AppServerDown, node: n1, labels: {severity: critical, team: shop}}
- Outage: {span: 03:08:00-03:19:00, nodes: [n2]}
- Silence: {span: 03:10:00-03:19:00, matchers: [{label: team, values: [db]}]}
