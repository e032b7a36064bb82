# an incident stays open: shop-b-ownpager gets "fired postgresql_down n2/pg_up{env=prod, instance=n2:9100, job=node, switch=sw1}" at 03:40:57, and no end from 03:41:39 to 04:11:39
seed: 1385992
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: site2, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 420}, {to: [shop-oncall, shop-lead], after: 1320, every: 780}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 660
events:
- ContactMethod: {span: 03:00:00, receiver: shop-b-ownpager}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n2]}
- LayerFault: {span: 03:33:25-03:34:48, node: n2, layer: DATABASE}
- Outage: {span: 03:38:52-03:40:40, nodes: [site2]}
- LayerFault: {span: 03:40:27-03:41:39, node: n2, layer: DATABASE}
