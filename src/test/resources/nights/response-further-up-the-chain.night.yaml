# The response is to an alert further up the chain of causes.
seed: 1121
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw2}
  - {name: site5, team: shop, env: prod, place: nowhere}
  - {name: site4, team: shop, env: prod, place: nowhere}
  - {name: site3, team: shop, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: shop, env: prod, place: nowhere}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:14:00-03:49:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 420}], groupBy: "", unless: []}
  windows: []
  handover: 2160
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n4]}
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 360, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone, every: 720}
- ContactMethod: {span: 03:00:00, receiver: db-b-call, after: 300, every: 360}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone}
- ContactMethod: {span: 03:00:00, receiver: db-lead-call, after: 420}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-a-call, after: 120, every: 660, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone, every: 660}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone, every: 600}
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, every: 540, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: manager-phone}
- DependsOn: {span: 03:00:00, node: site5, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site4, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site3, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1]}
- Firing: {span: 03:04:02-03:15:17, name: HighErrorRate, node: n3, labels: {instance: n3:8000, job: service-8000, severity: critical, team: shop}}
- QuietHours: {span: 03:06:00-03:56:00, person: shop-a}
- Press: {span: 03:07:57, choice: 7, late: 189}
- Chosen: {span: 03:07:57, receiver: slack, alert: "HighErrorRate n3{team=shop}"}
- Answer: {span: 03:09:59, choice: 34}
- Press: {span: 03:10:39, choice: 845}
- LostExporter: {span: 03:25:37-03:54:06, node: n4}
- LostExporter: {span: 03:25:37-03:54:06, node: n5}
- Outage: {span: 03:27:55-03:54:15, nodes: [site5, site4, site3, site2, site1]}
- Press: {span: 03:33:37, choice: 763, late: 174}
- Chosen: {span: 03:33:37, receiver: shop-chat, alert: "nodes_down site1 and others"}
- QuietHours: {span: 03:34:00-04:23:00, person: shop-lead}
- Silence: {span: 03:35:00-03:54:52, matchers: [{label: alertname, values: [postgresql_down]}]}
- Outage: {span: 03:37:06-03:54:06, nodes: [n4]}
- QuietHours: {span: 03:38:00-04:26:00, person: db-lead}
- Silence: {span: 03:38:05-03:52:04, matchers: [{label: switch, values: [sw1]}]}
- Answer: {span: 03:39:20, choice: 290}
- Chosen: {span: 03:39:20, receiver: slack, alert: "node_silent n4"}
- Silence: {span: 03:46:23-04:15:19, matchers: [{label: instance, values: [n3:9100]}]}
- Takeover: {span: 03:50:55-03:57:55, rota: shop-oncall, person: shop-b}
