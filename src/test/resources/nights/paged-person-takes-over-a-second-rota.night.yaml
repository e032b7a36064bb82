# a route is not told: n1 has disk_usage, and shop-oncall does not know from 03:41 to 03:44
seed: 1322737
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:41:00-04:12:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-chat], after: 420, every: 420}], groupWait: 120, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 900
events:
- LayerFault: {span: 03:33:49-03:55:10, node: n1, layer: DISK}
- Takeover: {span: 03:39:55-03:45:55, rota: shop-oncall, person: ops-b}
