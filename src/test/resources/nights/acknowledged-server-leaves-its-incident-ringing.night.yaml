# a silenced incident pages: shop-a-ownpager gets "routed node_failure n3" at 03:19:35, and no acknowledgement from 03:31:29 to 03:31:29
seed: 1329144
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw1, appTeam: shop}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw2}
  - {name: n6, team: db, env: prod, place: sw2}
  - {name: n7, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 240}], groupWait: 30, groupBy: none, unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, continues: true, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4680
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n3]}
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 720}
- ContactMethod: {span: 03:00:00, receiver: shop-a-call, after: 300}
- ContactMethod: {span: 03:00:00, receiver: shop-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone, every: 420}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-call, every: 540}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 300}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 300, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: manager-phone}
- ContactMethod: {span: 03:00:00, receiver: manager-call, after: 240, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: manager-ownpager}
- Takeover: {span: 03:13:16-03:33:16, rota: oncall, person: db-lead}
- Outage: {span: 03:13:53-03:50:04, nodes: [n3]}
- LayerFault: {span: 03:17:53-03:38:06, node: n1, layer: DATABASE}
- LayerFault: {span: 03:18:29-03:29:23, node: n3, layer: PROXY}
- LayerFault: {span: 03:18:35-03:29:23, node: n1, layer: PROXY}
- Press: {span: 03:23:37, choice: 168}
- Chosen: {span: 03:23:37, receiver: shop-a-call, alert: "node_failure n3"}
- Outage: {span: 03:25:35-03:53:25, nodes: [n1, n4, n5, n6, n7], prometheus: true}
- Press: {span: 03:30:01, choice: 899, late: 156}
- Chosen: {span: 03:30:01, receiver: shop-chat, alert: "nodes_unreachable tocsin"}
- Silence: {span: 03:30:52-04:05:49, matchers: [{label: alertname, values: [InstanceDown]}]}
- Silence: {span: 03:31:29-04:12:56, matchers: [{label: node, values: [n3]}]}
- Firing: {span: 03:31:59-04:00:25, name: HighErrorRate, node: n7, labels: {instance: n7:8002, job: service-8002, severity: warning, team: shop}}
- Edit: {span: 03:34:35, rows: [{labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, continues: true, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [], groupWait: 30, groupBy: none, unless: []}, {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager, db-oncall], steps: [{to: [db-oncall], after: 420}, {to: [db-oncall, db-lead], after: 900}], groupWait: 30, delay: 180, groupBy: "", unless: []}]}
