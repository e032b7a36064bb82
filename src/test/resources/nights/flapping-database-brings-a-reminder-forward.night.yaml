# a call is repeated: db-lead-call gets "fired redis_down n2/redis_up{env=prod, instance=n2:9100, job=node, switch=sw1}" at 03:51:47 (reminder: still not acknowledged)
seed: 1342038
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: web, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-lead], steps: [{to: [db-oncall], after: 600}, {to: [db-lead], after: 720}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:15:00-09:40:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 420}, {to: [web-oncall, web-lead], after: 1020}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 300
events:
- ContactMethod: {span: 03:00:00, receiver: db-lead-call, every: 600, onlyCritical: true}
- Takeover: {span: 03:18:29-03:43:29, rota: web-oncall, person: db-lead}
- LayerFault: {span: 03:33:38-03:54:23, node: n2, layer: CACHE}
- LayerFault: {span: 03:34:17-03:35:34, node: n3, layer: DATABASE}
- LayerFault: {span: 03:36:25-03:37:56, node: n3, layer: DATABASE}
- LayerFault: {span: 03:38:40-03:39:59, node: n3, layer: DATABASE}
- LayerFault: {span: 03:40:39-03:41:56, node: n3, layer: DATABASE}
- LayerFault: {span: 03:44:48-03:57:25, node: n3, layer: DATABASE}
