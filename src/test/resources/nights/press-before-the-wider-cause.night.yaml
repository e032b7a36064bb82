# A press was given before the wider cause fired.
seed: 1588
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n2, team: web, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw2}
  - {name: n6, team: shop, env: prod, place: sw1}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-chat], after: 360, every: 360}], continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [noc], steps: [{to: [noc], after: 2520, every: 2520}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-pager], steps: [{to: [web-oncall], after: 300}, {to: [web-lead], after: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4140
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n4]}
- LaterCall: {span: 03:00:00, person: db-a, after: 600}
- DeadMethod: {span: 03:00:00-03:48:00, receiver: db-a-phone}
- DeadMethod: {span: 03:00:00-04:31:00, receiver: db-a-call}
- LaterCall: {span: 03:00:00, person: db-b, after: 120}
- LaterCall: {span: 03:00:00, person: shop-a, after: 360}
- LaterCall: {span: 03:00:00, person: shop-b, after: 300}
- LaterCall: {span: 03:00:00, person: shop-lead, after: 540}
- LaterCall: {span: 03:00:00, person: web-a, after: 240}
- LaterCall: {span: 03:00:00, person: web-b, after: 540}
- DeadMethod: {span: 03:00:00-03:55:00, receiver: web-b-phone}
- DeadMethod: {span: 03:00:00-04:07:00, receiver: web-b-call}
- LaterCall: {span: 03:00:00, person: web-lead, after: 120}
- LaterCall: {span: 03:00:00, person: ops-a, after: 660}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n2]}
- LayerFault: {span: 03:09:43-03:25:41, node: n3, layer: PROBE}
- LayerFault: {span: 03:10:04-03:25:45, node: n2, layer: PROXY}
- LayerFault: {span: 03:10:48-03:25:27, node: n2, layer: DATABASE}
- Outage: {span: 03:12:08-03:25:38, nodes: [site2, site1]}
- LostExporter: {span: 03:16:03-03:32:00, node: n4}
- LostExporter: {span: 03:16:03-03:32:00, node: n1}
- LostExporter: {span: 03:16:03-03:32:00, node: n5}
- LostExporter: {span: 03:16:03-03:32:00, node: n3}
- Press: {span: 03:19:53, choice: 943}
- Chosen: {span: 03:19:53, receiver: noc, alert: "node_silent n3"}
- Outage: {span: 03:24:00-03:32:00, nodes: [n4, n1, n5, n3]}
- Outage: {span: 03:28:55-04:12:51, nodes: [n2, n6], prometheus: true}
- Press: {span: 03:29:57, choice: 246, late: 132}
- Chosen: {span: 03:29:57, receiver: slack, alert: "nodes_unreachable switch sw2"}
- Takeover: {span: 03:31:06-03:36:27, rota: oncall, person: ops-a}
- Silence: {span: 03:39:13-04:18:44, matchers: [{label: switch, values: [sw1]}]}
- DeadMethod: {span: 03:43:47-04:06:47, receiver: shop-lead-phone}
- Answer: {span: 03:44:37, choice: 712}
- Chosen: {span: 03:44:37, receiver: shop-chat, alert: "nodes_unreachable switch sw1"}
- DeadMethod: {span: 03:45:41-05:16:41, receiver: ops-b-phone}
- DeadMethod: {span: 03:47:46-04:32:46, receiver: db-b-phone}
- DeadMethod: {span: 03:47:46-05:12:46, receiver: db-b-call}
- Answer: {span: 03:54:17, choice: 707}
- Chosen: {span: 03:54:17, receiver: slack, alert: "nodes_unreachable switch sw1"}
- Takeover: {span: 03:54:19-04:09:19, rota: oncall, person: ops-a}
- Takeover: {span: 03:54:59-04:06:59, rota: web-oncall, person: web-b}
- Answer: {span: 03:58:09, choice: 610}
