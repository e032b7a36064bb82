# A follower was named only in a message that no longer stands for it.
seed: 1544
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw2, appTeam: db}
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n4, team: web, env: prod, place: sw2}
  - {name: n5, team: web, env: prod, place: sw2, appTeam: web}
  - {name: site2, team: web, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:44:00-03:57:00, receivers: [db-chat, db-oncall], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-chat], after: 360, every: 360}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [noc], steps: [{to: [noc], after: 3600, every: 3600}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-pager, web-oncall], steps: [{to: [web-oncall], after: 180}, {to: [web-lead], after: 1140, every: 780}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 4680
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n2, unknown]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n2]}
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 420}
- ContactMethod: {span: 03:00:00, receiver: db-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone, every: 720}
- ContactMethod: {span: 03:00:00, receiver: db-b-call, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone, every: 420}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone, every: 540}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-b-call, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-call, every: 300, onlyCritical: true}
- QuietHours: {span: 03:00:00-03:40:00, person: shop-lead}
- ContactMethod: {span: 03:00:00, receiver: web-a-phone}
- ContactMethod: {span: 03:00:00, receiver: web-a-call, after: 60, every: 300, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-b-phone, every: 360}
- ContactMethod: {span: 03:00:00, receiver: web-b-call, after: 480, every: 720}
- ContactMethod: {span: 03:00:00, receiver: web-lead-phone}
- ContactMethod: {span: 03:00:00, receiver: web-lead-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone, every: 660}
- ContactMethod: {span: 03:00:00, receiver: ops-b-call}
- QuietHours: {span: 03:00:00-03:45:00, person: ops-b}
- ContactMethod: {span: 03:00:00, receiver: manager-phone, every: 720}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n4]}
- Takeover: {span: 03:02:28-03:10:28, rota: oncall, person: manager}
- QuietHours: {span: 03:05:00-03:56:00, person: manager}
- QuietHours: {span: 03:15:00-03:53:00, person: web-b}
- Takeover: {span: 03:20:24-03:41:15, rota: shop-oncall, person: shop-a}
- LayerFault: {span: 03:22:44-03:38:59, node: n1, layer: CACHE}
- LayerFault: {span: 03:22:53-03:38:53, node: n1, layer: DISK}
- LayerFault: {span: 03:24:10-03:38:36, node: n4, layer: DISK}
- Answer: {span: 03:24:12, choice: 98}
- Chosen: {span: 03:24:12, receiver: web-pager, alert: "redis_down n1/redis_up{depends_on=n3, env=prod, instance=n1:9100, job=node, switch=sw2}"}
- LayerFault: {span: 03:24:23-03:38:54, node: n3, layer: DISK}
- LayerFault: {span: 03:24:54-03:41:33, node: n4, layer: PROBE}
- Outage: {span: 03:25:22-03:41:42, nodes: [site2, site1]}
- Silence: {span: 03:25:28-03:28:27, matchers: [{label: node, values: [n4]}]}
- Press: {span: 03:25:50, silences: true, choice: 658}
- Chosen: {span: 03:25:50, receiver: web-chat, alert: "disk_usage n4/n2,prod,n4:9100,node,/srv,sw2"}
- Restart: {span: 03:26:16}
- Restart: {span: 03:27:26}
- QuietHours: {span: 03:30:00-04:02:00, person: ops-a}
- Takeover: {span: 03:31:20-04:17:20, rota: db-oncall, person: web-b}
- QuietHours: {span: 03:44:00-04:38:00, person: web-a}
- Answer: {span: 03:49:32, choice: 442, lasts: 480}
- Answer: {span: 03:49:32, choice: 610}
- Answer: {span: 03:53:23, choice: 246, lasts: 360}
- QuietHours: {span: 03:59:00-05:09:00, person: web-lead}
