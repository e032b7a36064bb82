# A person's team has only warnings below a cause. The end of what was not back yet neither calls that person nor breaks the quiet hours.
seed: 10024
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw3}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n3, team: web, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: site4, team: web, env: prod, place: nowhere}
  - {name: site3, team: web, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: web, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager, db-oncall], steps: [{to: [db-oncall], after: 480}, {to: [db-oncall, db-lead], after: 1260, every: 960}], groupWait: 120, groupBy: none, unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:24:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-chat], after: 600, every: 600}], groupWait: 120, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:24:00-13:24:00, receivers: [noc, shop-oncall], steps: [{to: [noc], after: 3600, every: 3600}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:18:00-09:40:00, receivers: [web-chat, web-oncall], delay: 120, groupBy: switch, unless: []}
  windows: []
  handover: 3300
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n4, n2]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n3, n4]}
- ContactMethod: {span: 03:00:00, receiver: db-a-phone}
- ContactMethod: {span: 03:00:00, receiver: db-a-call}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone, every: 720}
- ContactMethod: {span: 03:00:00, receiver: db-b-call, after: 120, every: 600, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-b-ownpager}
- QuietHours: {span: 03:00:00-03:58:00, person: db-b}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone, every: 420}
- ContactMethod: {span: 03:00:00, receiver: db-lead-call, after: 180, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone, every: 300}
- ContactMethod: {span: 03:00:00, receiver: shop-a-call, after: 240, every: 240}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 300}
- ContactMethod: {span: 03:00:00, receiver: shop-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-call, after: 180, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-ownpager, onlyCritical: true}
- QuietHours: {span: 03:00:00-03:58:00, person: shop-lead}
- ContactMethod: {span: 03:00:00, receiver: web-a-phone}
- ContactMethod: {span: 03:00:00, receiver: web-a-call, every: 600, onlyCritical: true}
- QuietHours: {span: 03:00:00-03:56:00, person: web-a}
- ContactMethod: {span: 03:00:00, receiver: web-b-phone, every: 420}
- ContactMethod: {span: 03:00:00, receiver: web-b-call, every: 540, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: web-lead-phone, every: 540}
- ContactMethod: {span: 03:00:00, receiver: web-lead-call, every: 300}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, onlyCritical: true}
- QuietHours: {span: 03:00:00-03:20:00, person: ops-a}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone, every: 240}
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, after: 300, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: manager-phone, every: 240}
- ContactMethod: {span: 03:00:00, receiver: manager-call, onlyCritical: true}
- DependsOn: {span: 03:00:00, node: site4, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site3, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1]}
- Outage: {span: 03:45:00-04:01:04, nodes: [n4]}
- QuietHours: {span: 03:45:00-04:21:00, person: web-b}
- QuietHours: {span: 03:45:00-04:10:00, person: ops-b}
- Firing: {span: 03:45:04-04:01:34, name: QueueStuck, node: n4, labels: {instance: n4:8056, job: service-8056, severity: warning, team: shop}}
- LayerFault: {span: 03:45:24-03:46:30, node: n1, layer: DATABASE}
- Relabel: {span: 03:45:46, node: n1, team: db}
- LayerFault: {span: 03:45:54-04:07:57, node: n2, layer: DISK}
- LayerFault: {span: 03:45:58-04:15:50, node: n4, layer: DISK}
- LayerFault: {span: 03:46:19-04:08:06, node: n1, layer: DISK}
- LayerFault: {span: 03:46:22-04:07:54, node: n4, layer: DATABASE}
- LayerFault: {span: 03:47:03-04:09:41, node: n2, layer: PROXY}
- Silence: {span: 03:47:47-03:59:32, matchers: [{label: alertname, values: [redis_down]}]}
- LayerFault: {span: 03:47:49-03:49:20, node: n1, layer: DATABASE}
- Outage: {span: 03:48:08-04:20:04, nodes: [site4, site3, site2, site1]}
- Firing: {span: 03:48:35-04:08:04, name: HighErrorRate, node: n4, labels: {instance: n4:8003, job: service-8003, severity: critical, team: db}}
- Firing: {span: 03:48:42-04:17:52, name: HighErrorRate, node: n2, labels: {instance: n2:8000, job: service-8000, severity: warning, team: web}}
- LayerFault: {span: 03:50:03-04:07:50, node: n1, layer: DATABASE}
- QuietHours: {span: 03:51:00-04:35:00, person: db-a}
- Press: {span: 03:52:00, silences: true, choice: 24}
- Chosen: {span: 03:52:00, receiver: shop-a-phone, alert: "nodes_unreachable tocsin"}
- Answer: {span: 03:53:39, choice: 492}
- Answer: {span: 03:53:39, choice: 905}
- Chosen: {span: 03:53:39, receiver: slack, alert: "nodes_unreachable tocsin"}
- Chosen: {span: 03:53:39, receiver: db-pager, alert: "node_failure n4"}
- QuietHours: {span: 03:54:00-04:27:00, person: shop-a}
- Takeover: {span: 03:54:11-04:00:11, rota: shop-oncall, person: shop-a}
- QuietHours: {span: 03:56:00-04:47:00, person: web-lead}
- Answer: {span: 03:57:50, choice: 624}
- Chosen: {span: 03:57:50, receiver: db-b-ownpager, alert: "postgresql_down n1/pg_up{env=prod, instance=n1:9100, job=node, switch=sw3}"}
