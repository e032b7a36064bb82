# the team is not told why: n1 is dead, and shop-chat is not told from 04:02:10 to 04:03:40
seed: 1201704
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n3, team: web, env: prod, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw3}
  - {name: n5, team: web, env: prod, place: sw5}
  - {name: n6, team: db, env: prod, place: sw6}
  - {name: n7, team: web, env: prod, place: sw1}
  - {name: n8, team: shop, env: prod, place: sw5}
  - {name: n9, team: db, env: prod, place: sw1}
  - {name: n10, team: db, env: prod, place: sw4}
  - {name: n11, team: db, env: prod, place: sw5}
  - {name: n12, team: db, env: test, place: sw6}
  - {name: n13, team: db, env: prod, place: sw4}
  - {name: n14, team: db, env: prod, place: sw4}
  - {name: n15, team: db, env: prod, place: sw5}
  - {name: n16, team: web, env: prod, place: sw2}
  - {name: n17, team: shop, env: prod, place: sw1}
  - {name: n18, team: shop, env: prod, place: sw3}
  - {name: site6, team: web, env: prod, place: nowhere}
  - {name: site5, team: web, env: prod, place: nowhere}
  - {name: site4, team: web, env: prod, place: nowhere}
  - {name: site3, team: web, env: prod, place: nowhere}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 120, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-oncall], after: 420}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2760
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4, n3]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n4, n4]}
- LaterCall: {span: 03:00:00, person: db-a, after: 600}
- LaterCall: {span: 03:00:00, person: db-lead, after: 240}
- LaterCall: {span: 03:00:00, person: web-a, after: 420}
- DeadMethod: {span: 03:00:00-03:37:00, receiver: web-lead-phone}
- LaterCall: {span: 03:00:00, person: ops-b, after: 420}
- DeadMethod: {span: 03:00:00-04:25:00, receiver: ops-b-phone}
- DeadMethod: {span: 03:00:00-03:55:00, receiver: ops-b-call}
- LaterCall: {span: 03:00:00, person: manager, after: 240}
- DependsOn: {span: 03:00:00, node: site6, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: site5, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: site4, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: site3, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n3]}
- LateClock: {span: 03:00:00, millis: 378}
- DeadMethod: {span: 03:30:35-04:23:35, receiver: shop-b-phone}
- Outage: {span: 03:43:14-03:44:53, nodes: [n1, n3, n17, n8, n15, n9]}
- LayerFault: {span: 03:43:47-03:53:33, node: n2, layer: CACHE}
- LostExporter: {span: 03:43:53-03:48:33, node: n12, prometheus: true}
- LayerFault: {span: 03:43:59-03:51:05, node: n4, layer: CACHE}
- LayerFault: {span: 03:44:03-04:02:32, node: n2, layer: PROBE}
- LayerFault: {span: 03:44:13-03:50:52, node: n1, layer: PROBE}
- Restart: {span: 03:44:30}
- Outage: {span: 03:45:43-03:46:54, nodes: [n1, n3, n17, n8, n15, n9]}
- Outage: {span: 03:47:12-04:24:00, nodes: [n10, n13, n14], prometheus: true}
- Outage: {span: 03:48:03-03:49:30, nodes: [n1, n3, n17, n8, n15, n9]}
- DeadMethod: {span: 03:48:30-04:47:30, receiver: web-b-phone}
- LayerFault: {span: 03:49:13-03:52:31, node: n3, layer: PROXY}
- Outage: {span: 03:49:26-04:04:31, nodes: [site6, site5, site4, site3, site2, site1]}
- Outage: {span: 03:50:27-03:52:03, nodes: [n1, n3, n17, n8, n15, n9]}
- Restart: {span: 03:52:43}
- Takeover: {span: 03:53:16-04:05:16, rota: oncall, person: ops-a}
- Outage: {span: 03:53:28-03:55:24, nodes: [n1, n3, n17, n8, n15, n9]}
- Press: {span: 03:54:27, silences: true, choice: 572}
- Chosen: {span: 03:54:27, receiver: db-chat, alert: "component_unhealthy n2/site{env=prod, instance=n2:9100, job=node, switch=sw2}"}
- Takeover: {span: 03:55:26-04:07:26, rota: web-oncall, person: web-a}
- Outage: {span: 03:56:53-04:35:05, nodes: [n1, n3, n17, n8, n15, n9]}
- LayerFault: {span: 03:57:16-03:58:40, node: n4, layer: PROXY}
- DeadMethod: {span: 03:59:22-04:29:22, receiver: web-a-phone}
- DeadMethod: {span: 03:59:22-04:43:22, receiver: web-a-call}
