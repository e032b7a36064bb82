# a call is repeated: shop-a-phone gets "escalated InstanceDown n3{team=web}" at 03:43:43 (No acknowledgment after 8 minutes; to shop-oncall (shop-a))
seed: 1373395
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: web, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 480}], groupWait: 120, groupBy: none, unless: []}
  windows: []
  handover: 4860
events:
- ContactMethod: {span: 03:00:00, receiver: shop-a-ownpager, onlyCritical: true}
- LostExporter: {span: 03:30:08-03:55:57, node: n3, prometheus: true}
- Relabel: {span: 03:34:16, node: n3, team: shop}
