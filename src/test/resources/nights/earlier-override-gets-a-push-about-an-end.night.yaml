# somebody off the route is informed: manager/push gets "resolved QueueStuck n3{team=shop}" at 03:58:46 (back to normal)
seed: 1354890
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], steps: [], continues: true, groupBy: "", unless: []}
  windows: []
  handover: 4320
events:
- ContactMethod: {span: 03:00:00, receiver: manager/push}
- Takeover: {span: 03:16:51-03:41:51, rota: shop-oncall, person: manager}
- Outage: {span: 03:16:54-03:58:16, nodes: [n3]}
- Takeover: {span: 03:27:08-03:47:07, rota: shop-oncall, person: shop-b}
- Firing: {span: 03:32:23-03:58:46, name: QueueStuck, node: n3, labels: {instance: n3:8026, job: service-8026, severity: critical, team: shop}}
- Edit: {span: 03:51:36, rows: [{labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 420}, {to: [shop-lead], after: 1320}], groupWait: 30, groupBy: switch, unless: []}]}
