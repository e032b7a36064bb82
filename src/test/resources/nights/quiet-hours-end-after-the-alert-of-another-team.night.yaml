# somebody off the route is informed: web-a-phone gets "resolved HighErrorRate n2{team=shop}" at 04:35 (back to normal)
seed: 1377860
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:48:00-04:11:00, receivers: [shop-chat, shop-lead], steps: [], groupWait: 30, groupBy: "", unless: [], zone: America/St_Johns}
  - {labels: [{label: team, values: [web]}], hours: 03:23:00-09:40:00, receivers: [web-chat, web-oncall], steps: [{to: [web-oncall], after: 480}], groupWait: 30, delay: 240, groupBy: switch, unless: [[{label: env, values: [prod]}]], zone: Asia/Kathmandu}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 240}, {to: [oncall, manager], after: 1500, every: 960}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4560
events:
- Outage: {span: 03:30:03-04:02:31, nodes: [n2]}
- QuietHours: {span: 03:33:00-04:35:00, person: web-a}
- Firing: {span: 03:33:17-04:09:31, name: HighErrorRate, node: n2, labels: {instance: n2:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:35:11-04:03:01, name: QueueStuck, node: n2, labels: {instance: n2:8036, job: service-8036, severity: warning, team: web}}
