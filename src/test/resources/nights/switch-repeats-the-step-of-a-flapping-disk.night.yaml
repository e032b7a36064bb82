# a call is repeated: shop-chat gets "escalated nodes_unreachable switch sw2" at 03:49:33 (No acknowledgment after 18 minutes; to shop-chat)
seed: 1344027
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n5, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-chat], after: 360, every: 360}], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 2460
events:
- LayerFault: {span: 03:34:54-03:36:20, node: n1, layer: DISK}
- LayerFault: {span: 03:37:26-03:38:51, node: n1, layer: DISK}
- LayerFault: {span: 03:39:51-03:41:19, node: n1, layer: DISK}
- LayerFault: {span: 03:42:33-03:44:11, node: n1, layer: DISK}
- Outage: {span: 03:45:04-04:18:14, nodes: [n1, n5]}
