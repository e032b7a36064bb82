# An application has escalated, and a switch then takes a server of its team. The person on call must hear of that too.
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
- Firing: {span: 03:02:00-03:08:00, name: AppServerDown, node: n1, labels: {severity: critical, team: shop}}
- Outage: {span: 03:06:00-03:17:00, nodes: [n1]}
- Outage: {span: 03:06:00-03:17:00, nodes: [n2]}
