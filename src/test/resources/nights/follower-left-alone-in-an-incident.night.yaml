# A follower is left alone in the incident of its former leader.
seed: 421
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1, appTeam: db}
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw2}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1980
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4, n2]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n3]}
- LaterCall: {span: 03:00:00, person: db-a, after: 420}
- LaterCall: {span: 03:00:00, person: db-b, after: 660}
- LaterCall: {span: 03:00:00, person: db-lead, after: 420}
- LaterCall: {span: 03:00:00, person: shop-a, after: 600}
- DeadMethod: {span: 03:00:00-03:51:00, receiver: shop-a-phone}
- DeadMethod: {span: 03:00:00-03:58:00, receiver: shop-a-call}
- LaterCall: {span: 03:00:00, person: shop-b, after: 240}
- DeadMethod: {span: 03:00:00-04:16:00, receiver: shop-b-phone}
- DeadMethod: {span: 03:00:00-03:57:00, receiver: shop-b-call}
- LaterCall: {span: 03:00:00, person: shop-lead, after: 660}
- DeadMethod: {span: 03:00:00-04:16:00, receiver: shop-lead-phone}
- LaterCall: {span: 03:00:00, person: ops-a, after: 660}
- Takeover: {span: 03:02:51-03:19:09, rota: db-oncall, person: db-a}
- Firing: {span: 03:09:37-03:48:55, name: AppServerDown, node: n2, labels: {instance: n2:8000, job: service-8000, severity: critical, team: db}}
- Silence: {span: 03:10:43-03:26:38, matchers: [{label: alertname, values: [redis_down]}]}
- LayerFault: {span: 03:12:23-03:13:21, node: n1, layer: PROBE}
- LayerFault: {span: 03:12:34-03:26:21, node: n1, layer: DATABASE}
- LayerFault: {span: 03:12:34-03:26:32, node: n1, layer: PROXY}
- LayerFault: {span: 03:12:38-03:26:30, node: n4, layer: DATABASE}
- LayerFault: {span: 03:13:09-03:26:40, node: n2, layer: PROXY}
- LayerFault: {span: 03:13:10-03:26:13, node: n2, layer: DATABASE}
- LayerFault: {span: 03:14:54-03:16:30, node: n1, layer: PROBE}
- LayerFault: {span: 03:17:30-03:18:19, node: n1, layer: PROBE}
- LayerFault: {span: 03:19:00-03:20:13, node: n1, layer: PROBE}
- LayerFault: {span: 03:20:56-03:26:28, node: n2, layer: PROBE}
- LayerFault: {span: 03:21:20-03:22:57, node: n1, layer: PROBE}
- LayerFault: {span: 03:23:44-03:25:20, node: n1, layer: PROBE}
- LayerFault: {span: 03:26:56-03:31:34, node: n1, layer: PROBE}
- DeadMethod: {span: 03:47:17-04:40:17, receiver: db-a-phone}
- DeadMethod: {span: 03:47:17-04:33:17, receiver: db-a-call}
- Takeover: {span: 03:49:22-04:07:22, rota: db-oncall, person: db-a}
- Takeover: {span: 03:58:12-04:30:12, rota: oncall, person: ops-a}
