# An acknowledged server outlasts the alert about its place.
seed: 1684
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw6}
  - {name: n2, team: db, env: prod, place: sw5}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: n5, team: db, env: prod, place: sw6}
  - {name: n6, team: db, env: prod, place: sw2, appTeam: shop}
  - {name: n7, team: shop, env: prod, place: sw6, appTeam: db}
  - {name: n8, team: shop, env: prod, place: sw4, appTeam: db}
  - {name: n9, team: shop, env: prod, place: sw6, appTeam: db}
  - {name: n10, team: db, env: test, place: sw6}
  - {name: n11, team: db, env: prod, place: sw3}
  - {name: n12, team: db, env: prod, place: sw6}
  - {name: site6, team: db, env: prod, place: nowhere}
  - {name: site5, team: db, env: prod, place: nowhere}
  - {name: site4, team: db, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:20:00-03:39:00, receivers: [db-chat], groupWait: 30, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], steps: [{to: [shop-chat], after: 600, every: 600}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [noc, shop-oncall], steps: [{to: [noc], after: 2040, every: 2040}], groupWait: 120, delay: 180, groupBy: "", unless: []}
  windows: []
  handover: 5400
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n4, unknown]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n1, unknown]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n2]}
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 240}
- QuietHours: {span: 03:00:00-04:08:00, person: db-a}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone}
- ContactMethod: {span: 03:00:00, receiver: db-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone, every: 600}
- ContactMethod: {span: 03:00:00, receiver: db-lead-call, after: 420, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-lead-ownpager}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-a-call, after: 60, every: 600, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone}
- QuietHours: {span: 03:00:00-03:29:00, person: shop-b}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 300}
- QuietHours: {span: 03:00:00-03:34:00, person: ops-a}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, every: 540, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: manager-phone, every: 600}
- ContactMethod: {span: 03:00:00, receiver: manager-call, every: 300}
- DependsOn: {span: 03:00:00, node: site6, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site5, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site4, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site3, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1]}
- Takeover: {span: 03:03:38-03:40:38, rota: oncall, person: shop-b}
- LostExporter: {span: 03:11:29-03:23:38, node: n11}
- Firing: {span: 03:12:56-03:14:52, name: AppServerDown, labels: {job: service-8002, severity: critical, team: db}}
- Press: {span: 03:13:12, choice: 402, late: 111}
- Answer: {span: 03:13:24, choice: 941}
- Chosen: {span: 03:13:24, receiver: slack, alert: "AppServerDown default{team=db}"}
- Outage: {span: 03:13:38-03:23:38, nodes: [n11]}
- LayerFault: {span: 03:34:00-03:51:24, node: n2, layer: CACHE}
- Outage: {span: 03:34:31-03:58:52, nodes: [n9], prometheus: true}
- Outage: {span: 03:34:31-03:52:43, nodes: [n4, n8, n3], prometheus: true}
- Firing: {span: 03:35:08-03:59:22, name: QueueStuck, node: n9, labels: {instance: n9:8037, job: service-8037, severity: warning, team: db}}
- LayerFault: {span: 03:35:17-03:51:35, node: n3, layer: PROBE}
- LayerFault: {span: 03:35:29-03:51:22, node: n2, layer: DISK}
- LayerFault: {span: 03:35:44-03:59:44, node: n3, layer: PROXY}
- LayerFault: {span: 03:35:46-03:51:29, node: n1, layer: PROXY}
- Answer: {span: 03:35:46, choice: 281, lasts: 240}
- Chosen: {span: 03:35:46, receiver: db-chat, alert: "nodes_unreachable switch sw2"}
- Firing: {span: 03:35:53-03:53:13, name: QueueStuck, node: n3, labels: {instance: n3:8040, job: service-8040, severity: warning, team: shop}}
- Outage: {span: 03:36:00-03:51:39, nodes: [site6, site5, site4, site3, site2, site1]}
- Firing: {span: 03:36:39-03:59:22, name: QueueStuck, node: n9, labels: {instance: n9:8038, job: service-8038, severity: critical, team: db}}
- Takeover: {span: 03:38:33-04:17:33, rota: db-oncall, person: manager}
- Press: {span: 03:41:04, choice: 628, late: 155}
- Chosen: {span: 03:41:04, receiver: shop-a-call, alert: "node_failure n9"}
- Firing: {span: 03:43:19-03:53:13, name: QueueStuck, node: n3, labels: {instance: n3:8039, job: service-8039, severity: critical, team: shop}}
- QuietHours: {span: 03:45:00-04:27:00, person: shop-a}
- QuietHours: {span: 03:53:00-04:57:00, person: ops-b}
- QuietHours: {span: 03:55:00-05:01:00, person: db-b}
