# a call is not due: shop-a-phone gets "escalated node_failure n3" at 03:53:40 (No acknowledgment after 10 minutes; to shop-oncall (shop-a))
seed: 1415782
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: test, place: sw1}
  - {name: n3, team: web, env: prod, place: sw1}
  - {name: n8, team: db, env: test, place: sw1}
  - {name: n14, team: web, env: prod, place: sw1}
  quorum: []
  rows: []
  windows: []
  handover: 4560
events:
- Outage: {span: 03:42:12-03:48:18, nodes: [n14]}
- Outage: {span: 03:43:05-03:44:07, nodes: [n2]}
- Outage: {span: 03:46:12-03:54:12, nodes: [n3]}
- Outage: {span: 03:46:37-03:47:32, nodes: [n2]}
- Firing: {span: 03:46:55-03:54:42, name: QueueStuck, node: n3, labels: {instance: n3:8046, job: service-8046, severity: critical, team: shop}}
- Edit: {span: 03:47:20, rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager, shop-oncall], steps: [{to: [shop-oncall], after: 600}, {to: [shop-lead], after: 1260, every: 840}], groupWait: 30, groupBy: none, unless: []}]}
