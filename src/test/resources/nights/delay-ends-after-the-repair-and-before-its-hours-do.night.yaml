# a route is not told: n4 has redis_down, and db-oncall does not know from 03:32:26 to 03:35:56
seed: 1389067
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:39:00-27:36:00, receivers: [db-chat, db-lead], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, hours: 03:39:00-27:36:00, receivers: [db-oncall, db-lead], steps: [], groupWait: 30, delay: 120, groupBy: "", unless: []}
  windows: []
  handover: 360
events:
- LayerFault: {span: 03:30:13-03:33:11, node: n4, layer: DISK}
- LayerFault: {span: 03:31:56-03:44:06, node: n4, layer: CACHE}
