# A server gets another team while its exporter is gone. A stale alert keeps the label of its last reading.
seed: 8927
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:42:00-04:19:00, receivers: [db-chat], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 4860
events:
- LayerFault: {span: 03:41:04-03:46:54, node: n2, layer: PROBE}
- LostExporter: {span: 03:46:32-04:02:53, node: n2}
- Relabel: {span: 03:46:48, node: n2, team: shop}
