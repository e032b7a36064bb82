# A follower has had two incidents at the pager of an affected team, and both must end.
seed: 810527
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: test, place: sw2, appTeam: db}
  - {name: n2, team: db, env: prod, place: sw3, appTeam: db}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:41:00-27:38:00, receivers: [db-chat, db-pager, db-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:41:00-27:38:00, receivers: [shop-chat], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 03:41:00-27:38:00, receivers: [shop-pager, shop-oncall], steps: [{to: [shop-oncall], after: 600}, {to: [shop-lead], after: 1140, every: 600}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1260
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone}
- ContactMethod: {span: 03:00:00, receiver: db-a-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone}
- ContactMethod: {span: 03:00:00, receiver: db-b-call, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-b-ownpager}
- QuietHours: {span: 03:00:00-03:48:00, person: db-b}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone, every: 540}
- ContactMethod: {span: 03:00:00, receiver: db-lead-ownpager}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone, every: 240}
- ContactMethod: {span: 03:00:00, receiver: shop-a-call, after: 240, every: 540, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-b-call}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone}
- QuietHours: {span: 03:00:00-04:07:00, person: shop-lead}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 540}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 120}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-b-ownpager, onlyCritical: true}
- QuietHours: {span: 03:00:00-03:31:00, person: ops-b}
- ContactMethod: {span: 03:00:00, receiver: manager-phone, every: 660}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n3]}
- QuietHours: {span: 03:20:00-04:18:00, person: shop-b}
- Outage: {span: 03:20:18-03:57:11, nodes: [site1]}
- Outage: {span: 03:20:50-03:48:11, nodes: [n3]}
- Firing: {span: 03:24:26-03:55:11, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: db}}
- FullDisk: {span: 03:24:26-03:55:11, node: n1, criticalFrom: 2358}
- QuietHours: {span: 03:25:00-04:03:00, person: manager}
- Press: {span: 03:26:44, choice: 844}
- Chosen: {span: 03:26:44, receiver: shop-b-phone, alert: "node_failure n3"}
- Firing: {span: 03:28:37-03:44:28, name: HighErrorRate, node: n3, labels: {instance: n3:8002, job: service-8002, severity: critical, team: shop}}
- Press: {span: 03:29:41, choice: 434, late: 165}
- QuietHours: {span: 03:33:00-04:12:00, person: db-a}
- Answer: {span: 03:42:02, choice: 543, lasts: 180}
- Answer: {span: 03:43:16, choice: 269}
- Answer: {span: 03:43:16, choice: 539}
- QuietHours: {span: 03:45:00-04:09:00, person: shop-a}
