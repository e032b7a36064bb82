# somebody off the route is called: shop-b-phone gets "escalated InstanceDown n3{team=shop}" at 03:39 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1415459
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:34:00-03:50:00, receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 360}, {to: [shop-lead], after: 900, every: 1080}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 5220
events:
- DeadMethod: {span: 03:00:00-03:45:00, receiver: shop-lead-phone}
- LostExporter: {span: 03:15:48-03:53:11, node: n3, prometheus: true}
