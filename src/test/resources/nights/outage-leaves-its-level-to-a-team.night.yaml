# a call is repeated: ops-b-phone gets "escalated nodes_down n1 and others" at 03:49:47 (No acknowledgment after 15 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1329617
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n5, team: web, env: test, place: sw5}
  - {name: n6, team: shop, env: prod, place: sw3}
  - {name: n13, team: web, env: prod, place: sw4}
  - {name: n14, team: shop, env: prod, place: sw6}
  - {name: n15, team: shop, env: prod, place: sw1}
  - {name: n16, team: db, env: prod, place: sw4, appTeam: shop}
  - {name: n17, team: web, env: test, place: sw5}
  - {name: n18, team: shop, env: prod, place: sw2, appTeam: shop}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:08:00-03:55:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 240}, {to: [web-oncall, web-lead], after: 1140}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 420}, {to: [manager], after: 840, every: 600}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5340
events:
- Firing: {span: 03:24:08-03:25:02, name: CrashLoop, node: n1, labels: {instance: n1:8002, job: service-8002, severity: critical, team: db}}
- Firing: {span: 03:26:01-03:27:13, name: CrashLoop, node: n1, labels: {instance: n1:8002, job: service-8002, severity: critical, team: db}}
- Firing: {span: 03:28:21-03:29:28, name: CrashLoop, node: n1, labels: {instance: n1:8002, job: service-8002, severity: critical, team: db}}
- Firing: {span: 03:30:20-03:31:35, name: CrashLoop, node: n1, labels: {instance: n1:8002, job: service-8002, severity: critical, team: db}}
- Outage: {span: 03:34:12-04:13:58, nodes: [n5, n14, n6, n15, n1]}
