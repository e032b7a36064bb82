# A silence of a dead server releases the alert of another team. Its steps start again when that silence ends.
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 7200
events:
- Outage: {span: 03:02:00-03:17:00, nodes: [n1]}
- Firing: {span: 03:04:00-03:17:00, name: AppServerDown, node: n1, labels: {severity: critical, team: shop}}
- Silence: {span: 03:06:00-03:08:00, matchers: [{label: team, values: [db]}]}
