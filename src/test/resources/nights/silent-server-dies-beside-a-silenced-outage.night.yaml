# A silent server dies beside a silenced outage.
seed: 1026
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1, appTeam: shop}
  - {name: n2, team: db, env: prod, place: sw3, appTeam: shop}
  - {name: n3, team: shop, env: prod, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: site5, team: shop, env: prod, place: nowhere}
  - {name: site4, team: shop, env: prod, place: nowhere}
  - {name: site3, team: shop, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 300}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5340
events:
- DependsOn: {span: 03:00:00, node: site5, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site4, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site3, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1]}
- LostExporter: {span: 03:24:47-03:44:15, node: n4}
- LostExporter: {span: 03:24:47-03:44:15, node: n3}
- Outage: {span: 03:25:09-03:44:44, nodes: [site5, site4, site3, site2, site1]}
- Press: {span: 03:26:46, choice: 570}
- Chosen: {span: 03:26:46, receiver: shop-pager, alert: "nodes_unreachable tocsin"}
- Press: {span: 03:26:48, silences: true, choice: 250}
- Chosen: {span: 03:26:48, receiver: shop-chat, alert: "node_silent n3"}
- Outage: {span: 03:29:15-03:44:15, nodes: [n4, n3]}
- Outage: {span: 03:35:20-03:36:38, nodes: [n2]}
- Outage: {span: 03:37:24-03:38:30, nodes: [n2]}
- Outage: {span: 03:39:18-03:40:11, nodes: [n2]}
- Restart: {span: 03:39:19}
- Outage: {span: 03:41:11-03:42:11, nodes: [n2]}
- Outage: {span: 03:42:53-04:04:53, nodes: [n2]}
- Press: {span: 03:45:52, choice: 425}
- Chosen: {span: 03:45:52, receiver: slack, alert: "nodes_unreachable switch sw3"}
