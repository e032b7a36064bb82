# An acknowledged server outlasts the alert about its place.
seed: 486
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw3, appTeam: shop}
  - {name: n3, team: web, env: test, place: sw1}
  - {name: n4, team: db, env: prod, place: sw7}
  - {name: n5, team: shop, env: prod, place: sw9}
  - {name: n6, team: shop, env: prod, place: sw1}
  - {name: n7, team: web, env: prod, place: sw5}
  - {name: n8, team: web, env: prod, place: sw2}
  - {name: n9, team: shop, env: prod, place: sw5}
  - {name: n10, team: shop, env: prod, place: sw1}
  - {name: n11, team: shop, env: prod, place: sw9, appTeam: db}
  - {name: n12, team: web, env: prod, place: sw6}
  - {name: n13, team: db, env: prod, place: sw4}
  - {name: n14, team: db, env: test, place: sw7}
  - {name: n15, team: shop, env: prod, place: sw8}
  - {name: n16, team: shop, env: prod, place: sw1}
  - {name: n17, team: shop, env: prod, place: sw5}
  - {name: n18, team: shop, env: prod, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:40:00, receivers: [shop-chat], steps: [{to: [shop-chat], after: 540, every: 540}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:40:00-13:40:00, receivers: [noc], steps: [{to: [noc], after: 2400, every: 2400}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:45:00-09:40:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 480}, {to: [web-oncall, web-lead], after: 1500, every: 660}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2400
events:
- DependsOn: {span: 03:00:00, node: n3, upstream: [n2]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n4]}
- Takeover: {span: 03:05:09-03:36:11, rota: db-oncall, person: db-a}
- Firing: {span: 03:06:12-03:41:19, name: HighErrorRate, node: n17, labels: {instance: n17:8005, job: service-8005, severity: warning, team: shop}}
- Firing: {span: 03:09:16-03:32:18, name: AppServerDown, node: n6, labels: {instance: n6:8001, job: service-8001, severity: critical, team: db}}
- Outage: {span: 03:09:24-03:25:18, nodes: [n16, n12, n6, n4, n5, n13, n2]}
- LayerFault: {span: 03:10:39-03:15:00, node: n3, layer: CACHE}
- LayerFault: {span: 03:10:51-03:14:50, node: n3, layer: PROBE}
- Silence: {span: 03:13:54-03:24:17, matchers: [{label: node, values: [n14, n8, n3, n17, n15]}]}
- Outage: {span: 03:14:24-03:21:24, nodes: [n14, n8, n3, n17, n15]}
- Firing: {span: 03:17:00-03:28:24, name: HighErrorRate, node: n17, labels: {instance: n17:8003, job: service-8003, severity: critical, team: web}}
- Answer: {span: 03:17:20, choice: 358}
- Chosen: {span: 03:17:20, receiver: pagerduty, alert: "component_unhealthy n3/site{depends_on=n2, env=test, instance=n3:9100, job=node, switch=sw1}"}
- Answer: {span: 03:19:04, choice: 107}
- Chosen: {span: 03:19:04, receiver: slack, alert: "nodes_down n12 and others"}
- Silence: {span: 03:20:07-03:23:57, matchers: [{label: alertname, values: [node_failure]}]}
- Answer: {span: 03:20:31, choice: 450}
- Chosen: {span: 03:20:31, receiver: shop-chat, alert: "HighErrorRate n17{team=shop}"}
- Answer: {span: 03:20:53, choice: 535}
- Chosen: {span: 03:20:53, receiver: db-pager, alert: "AppServerDown n6{team=db}"}
- HandBack: {span: 03:23:37, kind: PASS_ON, choice: 535, lasts: 360}
- HandBack: {span: 03:25:59, kind: PASS_ON, choice: 463, lasts: 360}
- HandBack: {span: 03:26:36, kind: PASS_ON, choice: 230}
- HandBack: {span: 03:28:04, kind: WITHDRAW, choice: 245, lasts: 120}
- HandBack: {span: 03:29:10, kind: WITHDRAW, choice: 568}
- Firing: {span: 03:38:08-04:10:34, name: HighErrorRate, node: n17, labels: {instance: n17:8006, job: service-8006, severity: critical, team: shop}}
