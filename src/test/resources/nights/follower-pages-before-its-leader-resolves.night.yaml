# A follower outlasts a repair, and starts from level 0 during the resolve delay of its leader.
seed: 814032
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1, appTeam: shop}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: shop, env: test, place: sw1, appTeam: db}
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: n5, team: shop, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw1}
  - {name: n7, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 420}, {to: [db-oncall, db-lead], after: 1200, every: 1200}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-oncall], after: 480}, {to: [shop-lead], after: 1080}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1980
events:
- DependsOn: {span: 03:00:00, node: n3, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n1, n1]}
- LostExporter: {span: 03:10:57-03:32:26, node: n4, prometheus: true}
- Answer: {span: 03:12:22, choice: 221}
- Chosen: {span: 03:12:22, receiver: shop-chat, alert: "InstanceDown n4{team=shop}"}
- LayerFault: {span: 03:22:30-03:43:24, node: n4, layer: CACHE}
- LayerFault: {span: 03:22:39-03:23:55, node: n3, layer: PROBE}
- LayerFault: {span: 03:22:48-03:36:55, node: n3, layer: CACHE}
- Answer: {span: 03:23:19, choice: 88}
- Chosen: {span: 03:23:19, receiver: shop-chat, alert: "node_silent n4"}
- LayerFault: {span: 03:23:43-03:36:52, node: n4, layer: PROBE}
- Answer: {span: 03:24:03, choice: 677}
- LayerFault: {span: 03:24:52-03:25:39, node: n3, layer: PROBE}
- LayerFault: {span: 03:26:19-03:27:26, node: n3, layer: PROBE}
- LayerFault: {span: 03:28:13-03:36:39, node: n3, layer: PROXY}
- LayerFault: {span: 03:28:18-03:29:48, node: n3, layer: PROBE}
- LayerFault: {span: 03:30:39-03:31:25, node: n3, layer: PROBE}
- LayerFault: {span: 03:32:52-03:34:01, node: n3, layer: PROBE}
- Restart: {span: 03:34:38}
- LayerFault: {span: 03:34:42-03:43:42, node: n3, layer: PROBE}
- Takeover: {span: 03:39:42-03:42:05, rota: db-oncall, person: db-a}
- Answer: {span: 03:44:24, choice: 981}
- Restart: {span: 03:45:43}
