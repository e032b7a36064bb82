# a call is not due: shop-b-phone gets "fired node_failure n3" at 03:42 (reminder: still not acknowledged)
seed: 941054
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: web, env: prod, place: sw6}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:35:00-03:59:00, receivers: [shop-chat, shop-lead], steps: [{to: [shop-oncall], after: 480}, {to: [shop-lead], after: 840}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 180}, {to: [shop-oncall, shop-lead], after: 1380, every: 960}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:29:00-03:39:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 420}], groupBy: switch, unless: []}
  windows: []
  handover: 1980
events:
- ContactMethod: {span: 03:00:00, receiver: web-b-phone, every: 360}
- Outage: {span: 03:09:24-03:49:30, nodes: [n3]}
- Firing: {span: 03:13:38-03:56:30, name: HighErrorRate, node: n3, labels: {instance: n3:8005, job: service-8005, severity: critical, team: shop}}
