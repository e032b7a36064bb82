# a call is not due: shop-b/push gets "escalated HighErrorRate n6{team=shop}" at 03:30:25 (shop-b is on call now, in place of shop-a)
seed: 1395470
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n6, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], steps: [{to: [shop-chat], after: 360, every: 360}], groupWait: 30, continues: true, groupBy: "", unless: [[{label: env, values: [prod]}], [{label: node, values: [n5]}]]}
  windows: []
  handover: 480
events:
- ContactMethod: {span: 03:00:00, receiver: shop-a/call, after: 420, every: 600, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-b/push, every: 600}
- ContactMethod: {span: 03:00:00, receiver: shop-b/call, after: 420, every: 360, onlyCritical: true}
- Firing: {span: 03:16:25-03:52:28, name: HighErrorRate, node: n6, labels: {instance: n6:8001, job: service-8001, severity: critical, team: shop}}
- Takeover: {span: 03:20:31-03:24:42, rota: shop-oncall, person: shop-a}
