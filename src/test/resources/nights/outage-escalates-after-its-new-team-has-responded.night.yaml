# an acknowledged alert escalates: manager-phone gets "escalated nodes_down site1 and others" at 03:25:54 (No acknowledgment after 15 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 930634
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw1, appTeam: db}
  - {name: n5, team: db, env: prod, place: sw2}
  - {name: n6, team: db, env: prod, place: sw2}
  - {name: site6, team: web, env: prod, place: nowhere}
  - {name: site5, team: shop, env: prod, place: nowhere}
  - {name: site4, team: web, env: prod, place: nowhere}
  - {name: site3, team: web, env: prod, place: nowhere}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:28:00-27:22:00, receivers: [web-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, hours: 03:28:00-27:22:00, receivers: [web-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4860
events:
- Firing: {span: 03:09:30-03:46:21, name: HighErrorRate, labels: {job: service-8000, severity: critical, team: web}}
- Outage: {span: 03:10:19-03:51:21, nodes: [site5, site4, site3, site2, site1]}
- FullDisk: {span: 03:10:19-03:51:21, node: n1, criticalFrom: 1576}
- Press: {span: 03:12:57, choice: 672}
- Chosen: {span: 03:12:57, receiver: web-a-phone, alert: "HighErrorRate default{team=web}"}
- Edit: {span: 03:21:17, rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [], receivers: [noc], steps: [], groupWait: 30, groupBy: "", unless: []}]}
- Answer: {span: 03:21:40, choice: 391, lasts: 317}
- Chosen: {span: 03:21:40, receiver: shop-chat, alert: "nodes_down site1 and others"}
