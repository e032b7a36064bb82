# a call is repeated: shop-lead-phone gets "escalated nodes_down n10 and others" at 04:10:45 (No acknowledgment after 14 minutes; to shop-lead, shop-oncall (shop-a))
seed: 1324288
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw6}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: web, env: prod, place: sw1}
  - {name: n7, team: db, env: prod, place: sw3}
  - {name: n9, team: db, env: prod, place: sw5}
  - {name: n10, team: shop, env: test, place: sw6}
  - {name: site4, team: shop, env: prod, place: nowhere}
  - {name: site3, team: shop, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 300}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-pager], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4860
events:
- Outage: {span: 03:27:09-04:11:13, nodes: [n7, n4, n10, n9, n3]}
- LayerFault: {span: 03:27:28-03:50:13, node: n1, layer: DISK}
- Outage: {span: 03:31:41-03:56:13, nodes: [site1]}
- Answer: {span: 03:40:58, choice: 186}
- Chosen: {span: 03:40:58, receiver: shop-a-phone, alert: "nodes_unreachable tocsin"}
- Edit: {span: 03:43:18, rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-oncall], after: 360}, {to: [shop-oncall, shop-lead], after: 840}], groupWait: 30, groupBy: "", unless: []}]}
- HandBack: {span: 03:45:57, kind: WITHDRAW, choice: 857, lasts: 120}
