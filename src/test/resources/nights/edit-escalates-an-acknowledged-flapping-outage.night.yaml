# an acknowledged alert escalates: ops-a-phone gets "escalated nodes_down n1 and others" at 03:31:14 (No acknowledgment after 5 minutes (the problem comes and goes); to oncall (ops-a))
seed: 1330454
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw6}
  - {name: n3, team: db, env: prod, place: sw6}
  - {name: n4, team: db, env: test, place: sw6}
  - {name: n5, team: db, env: prod, place: sw3}
  - {name: n6, team: web, env: prod, place: sw4}
  - {name: n7, team: shop, env: prod, place: sw6}
  - {name: n8, team: web, env: prod, place: sw9}
  - {name: n9, team: shop, env: prod, place: sw9}
  - {name: n10, team: db, env: prod, place: sw3}
  - {name: n11, team: web, env: prod, place: sw3}
  - {name: n12, team: db, env: test, place: sw1}
  - {name: n13, team: db, env: test, place: sw8}
  - {name: n14, team: web, env: prod, place: sw3}
  - {name: n15, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 420}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4980
events:
- Firing: {span: 03:13:04-03:56:00, name: HighErrorRate, node: n11, labels: {instance: n11:8006, job: service-8006, severity: critical, team: db}}
- Outage: {span: 03:16:19-03:17:34, nodes: [n4, n8, n13, n3, n1, n15, n6]}
- Outage: {span: 03:18:37-03:20:18, nodes: [n4, n8, n13, n3, n1, n15, n6]}
- Outage: {span: 03:21:09-03:22:18, nodes: [n4, n8, n13, n3, n1, n15, n6]}
- Press: {span: 03:25:21, choice: 548}
- Chosen: {span: 03:25:21, receiver: db-a-phone, alert: "HighErrorRate n11{team=db}"}
- Outage: {span: 03:26:57-03:28:44, nodes: [n4, n8, n13, n3, n1, n15, n6]}
- Outage: {span: 03:29:38-03:31:22, nodes: [n4, n8, n13, n3, n1, n15, n6]}
- Press: {span: 03:30:25, choice: 895, late: 118}
- Chosen: {span: 03:30:25, receiver: shop-chat, alert: "nodes_down n1 and others"}
- Edit: {span: 03:31:14, rows: [{labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 420}], groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupBy: "", unless: []}, {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 540}, {to: [web-oncall, web-lead], after: 1500, every: 600}], groupWait: 30, groupBy: "", unless: []}, {labels: [], receivers: [noc], steps: [], groupWait: 30, groupBy: "", unless: []}]}
