# The failed check of a dead Redis has other receivers, who are told that Redis is acknowledged.
seed: 500042
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: test, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager], steps: [{to: [db-oncall], after: 540}, {to: [db-lead], after: 1440, every: 1080}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3300
events:
- LayerFault: {span: 03:16:57-03:33:44, node: n2, layer: CACHE}
- Answer: {span: 03:17:27, choice: 166}
- Chosen: {span: 03:17:27, receiver: db-pager, alert: "redis_down n2/redis_up{env=test, instance=n2:9100, job=node, switch=sw1}"}
- LostExporter: {span: 03:17:32-03:20:53, node: n2}
