# a call is repeated: shop-a-phone gets "escalated nodes_down n1 and others" at 03:27:07 (No acknowledgment after 5 minutes; to shop-oncall (shop-a))
seed: 1334314
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n2, team: web, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw3}
  - {name: n7, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 300}, {to: [shop-oncall, shop-lead], after: 1140, every: 720}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 420}, {to: [manager], after: 1380}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4020
events:
- LostExporter: {span: 03:16:32-03:49:08, node: n7}
- LostExporter: {span: 03:16:32-03:49:08, node: n3}
- LostExporter: {span: 03:16:32-03:49:08, node: n2}
- LostExporter: {span: 03:16:32-03:49:08, node: n5}
- LostExporter: {span: 03:16:32-03:49:08, node: n1}
