# a route is not told: the disk of n1 is full, and shop-oncall does not know from 03:27 to 03:28:30
seed: 1305910
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n7, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:27:00-27:18:00, receivers: [shop-chat, shop-oncall], steps: [], groupWait: 30, continues: true, groupBy: none, unless: []}
  windows: []
  handover: 3780
events:
- Takeover: {span: 03:05:19-03:22:19, rota: shop-oncall, person: ops-b}
- QuietHours: {span: 03:06:00-03:45:00, person: ops-b}
- Firing: {span: 03:07:00-03:37:14, name: AppServerDown, node: n7, labels: {instance: n7:8002, job: service-8002, severity: warning, team: shop}}
- FullDisk: {span: 03:10:00-03:40:00, node: n1, criticalFrom: 1541}
- Answer: {span: 03:17:53, choice: 22, lasts: 208}
- Chosen: {span: 03:17:53, receiver: shop-chat, alert: "AppServerDown n7{team=shop}"}
- Answer: {span: 03:21:08, choice: 432, lasts: 360}
- Chosen: {span: 03:21:08, receiver: shop-chat, alert: "disk_usage n1/prod,n1:9100,node,/data,sw2"}
- HandBack: {span: 03:23:44, kind: PASS_ON, choice: 385, lasts: 180}
