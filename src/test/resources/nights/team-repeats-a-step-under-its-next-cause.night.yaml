# An edit gives several teams of one cause the same row. Its step must keep one interval for all of them.
seed: 811028
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2, appTeam: db}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n3, team: shop, env: test, place: sw1, appTeam: db}
  - {name: n4, team: web, env: test, place: sw1}
  - {name: n5, team: db, env: prod, place: sw1}
  - {name: site5, team: web, env: prod, place: nowhere}
  - {name: site4, team: web, env: prod, place: nowhere}
  - {name: site3, team: web, env: prod, place: nowhere}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:18:00-27:15:00, receivers: [db-chat, db-oncall], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, hours: 03:18:00-27:15:00, receivers: [db-oncall], steps: [], groupWait: 30, delay: 240, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:15:00-03:18:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:16:00-03:39:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-chat], after: 540, every: 540}], groupWait: 120, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:39:00-13:39:00, receivers: [noc, shop-oncall], steps: [{to: [noc], after: 2400, every: 2400}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:22:00-03:45:00, receivers: [web-chat, web-oncall], steps: [{to: [web-oncall], after: 420}, {to: [web-lead], after: 1200, every: 1200}], groupWait: 30, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 360}, {to: [web-lead], after: 1260, every: 1200}], groupWait: 30, delay: 180, groupBy: "", unless: []}
  windows: []
  handover: 2520
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 540}
- ContactMethod: {span: 03:00:00, receiver: db-a-call, after: 240, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone, every: 480}
- ContactMethod: {span: 03:00:00, receiver: db-b-call, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-lead-ownpager}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-a-ownpager, onlyCritical: true}
- QuietHours: {span: 03:00:00-03:50:00, person: shop-a}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 540}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone, every: 540}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-call, after: 120, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-a-phone, every: 540}
- ContactMethod: {span: 03:00:00, receiver: web-a-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-b-phone, every: 600, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-b-call, every: 660, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-b-ownpager, onlyCritical: true}
- QuietHours: {span: 03:00:00-03:22:00, person: web-b}
- ContactMethod: {span: 03:00:00, receiver: web-lead-phone}
- ContactMethod: {span: 03:00:00, receiver: web-lead-ownpager}
- QuietHours: {span: 03:00:00-03:35:00, person: web-lead}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 660}
- QuietHours: {span: 03:00:00-03:26:00, person: ops-a}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone, every: 720}
- QuietHours: {span: 03:00:00-03:38:00, person: ops-b}
- ContactMethod: {span: 03:00:00, receiver: manager-phone, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: manager-ownpager, onlyCritical: true}
- DependsOn: {span: 03:00:00, node: site5, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site4, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site3, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1]}
- Firing: {span: 03:09:51-03:28:00, name: HighErrorRate, labels: {job: service-8001, severity: warning, team: web}}
- Outage: {span: 03:10:30-03:28:10, nodes: [site5, site4, site3, site2, site1]}
- FullDisk: {span: 03:10:30-03:28:10, node: n1, criticalFrom: 921}
- Outage: {span: 03:11:15-03:55:23, nodes: [n3, n4, n5]}
- Answer: {span: 03:14:21, choice: 574, lasts: 152}
- Chosen: {span: 03:14:21, receiver: web-a-ownpager, alert: "nodes_unreachable tocsin"}
- QuietHours: {span: 03:16:00-04:11:00, person: manager}
- Edit: {span: 03:16:11, rows: [{labels: [{label: team, values: [db]}], hours: 02:00:00-03:47:00, receivers: [db-chat, db-lead], steps: [{to: [db-chat], after: 840, every: 840}], continues: true, groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], hours: 03:47:00-13:47:00, receivers: [noc, db-lead], steps: [{to: [noc], after: 3360, every: 3360}], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], hours: 03:16:00-03:39:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-chat], after: 540, every: 540}], groupWait: 120, continues: true, delay: 300, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], hours: 03:39:00-13:39:00, receivers: [noc], steps: [{to: [noc], after: 2400, every: 2400}], groupWait: 30, delay: 240, groupBy: "", unless: []}, {labels: [{label: team, values: [web]}], hours: 03:22:00-03:45:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 420}, {to: [web-lead], after: 1200, every: 1200}], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 360}, {to: [web-lead], after: 1260, every: 1200}], groupWait: 30, groupBy: "", unless: []}]}
- Firing: {span: 03:30:53-03:55:53, name: QueueStuck, node: n4, labels: {instance: n4:8035, job: service-8035, severity: warning, team: web}}
- Takeover: {span: 03:37:09-04:30:09, rota: db-oncall, person: web-a}
- QuietHours: {span: 03:38:00-04:01:00, person: db-a}
- QuietHours: {span: 03:47:00-04:18:00, person: shop-lead}
