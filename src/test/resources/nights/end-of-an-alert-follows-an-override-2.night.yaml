# somebody off the route is informed: ops-b/push gets "resolved QueueStuck n3{team=db}" at 03:49:28 (back to normal)
seed: 1334300
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:06:00-03:30:00, receivers: [db-chat, db-oncall], steps: [{to: [db-oncall], after: 180}, {to: [db-lead], after: 1020, every: 780}], groupWait: 30, groupBy: "", unless: [], zone: America/St_Johns}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], groupWait: 30, groupBy: "", unless: [[{label: team, values: [web]}, {label: severity, values: [warning]}]]}
  - {labels: [], receivers: [noc], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1680
events:
- ContactMethod: {span: 03:00:00, receiver: ops-b/push, every: 600}
- Outage: {span: 03:12:57-03:48:58, nodes: [n3]}
- Firing: {span: 03:21:43-03:49:28, name: QueueStuck, node: n3, labels: {instance: n3:8039, job: service-8039, severity: critical, team: db}}
- Takeover: {span: 03:43:49-04:42:49, rota: oncall, person: db-b}
