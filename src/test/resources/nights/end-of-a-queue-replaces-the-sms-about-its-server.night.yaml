# somebody off the route is informed: web-a/sms gets "resolved QueueStuck n2{team=shop}" at 04:18:03 (back to normal)
seed: 1386190
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:28:00-04:18:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 480}], groupWait: 30, groupBy: "", unless: [[{label: node, values: [n5]}]], zone: Asia/Kathmandu}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 420}, {to: [web-oncall, web-lead], after: 900}], groupWait: 30, groupBy: none, unless: []}
  windows: []
  handover: 2760
events:
- ContactMethod: {span: 03:00:00, receiver: web-a/sms, every: 300}
- Outage: {span: 03:43:51-04:17:33, nodes: [n2]}
- Firing: {span: 03:44:00-04:18:03, name: QueueStuck, node: n2, labels: {instance: n2:8040, job: service-8040, severity: critical, team: shop}}
