# a call is not due: shop-lead-phone gets "escalated nodes_unreachable switch sw3" at 03:53:52 (No acknowledgment after 18 minutes; to shop-lead)
seed: 1350458
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: web, env: prod, place: sw3}
  - {name: n9, team: shop, env: test, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager, shop-lead], steps: [{to: [shop-oncall], after: 240}, {to: [shop-lead], after: 1080}], groupWait: 30, groupBy: switch, unless: []}
  windows: []
  handover: 5160
events:
- Firing: {span: 03:35:52-03:40:49, name: HighErrorRate, node: n3, labels: {instance: n3:8002, job: service-8002, severity: critical, team: shop}}
- Outage: {span: 03:39:59-04:09:05, nodes: [n3]}
- Outage: {span: 03:39:59-03:56:35, nodes: [n9]}
- Edit: {span: 03:49:27, rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 240}, {to: [shop-lead], after: 1080}], groupWait: 30, groupBy: none, unless: []}]}
