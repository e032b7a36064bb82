# somebody off the route is informed: ops-b-phone gets "resolved QueueStuck n1{team=shop}" at 04:41 (back to normal)
seed: 1360315
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:22:00-03:33:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 180}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 360
events:
- Outage: {span: 03:20:51-03:58:31, nodes: [n1]}
- Firing: {span: 03:24:12-03:59:01, name: QueueStuck, node: n1, labels: {instance: n1:8030, job: service-8030, severity: critical, team: shop}}
- QuietHours: {span: 03:35:00-04:41:00, person: ops-b}
