# a method is left out: n1 has redis_down, and db-a-call is not notified from 03:15:16 to 03:19:46
seed: 1343244
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: web, env: prod, place: sw3}
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: n5, team: shop, env: prod, place: sw3}
  - {name: n6, team: db, env: prod, place: sw3}
  - {name: site5, team: db, env: prod, place: nowhere}
  - {name: site4, team: shop, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], groupBy: switch, unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-oncall], after: 240}, {to: [shop-oncall, shop-lead], after: 1440}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3780
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-call, after: 180, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: web-b-phone}
- ContactMethod: {span: 03:00:00, receiver: web-b-call, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-lead-phone, every: 420}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 600, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 420, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-a-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone, every: 420}
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, after: 420}
- ContactMethod: {span: 03:00:00, receiver: manager-phone, every: 720}
- DependsOn: {span: 03:00:00, node: site5, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site4, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site3, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1]}
- LostExporter: {span: 03:02:48-03:31:16, node: n6}
- Outage: {span: 03:12:01-03:12:56, nodes: [n5]}
- Outage: {span: 03:12:16-03:31:16, nodes: [n6]}
- Answer: {span: 03:13:15, choice: 249}
- Chosen: {span: 03:13:15, receiver: db-chat, alert: "node_failure n6"}
- LayerFault: {span: 03:13:35-03:20:58, node: n1, layer: DISK}
- LayerFault: {span: 03:13:42-03:20:25, node: n4, layer: PROXY}
- Outage: {span: 03:13:55-03:14:53, nodes: [n5]}
- Outage: {span: 03:13:55-03:21:23, nodes: [site5, site4, site3, site2, site1]}
- LayerFault: {span: 03:14:06-03:20:41, node: n1, layer: CACHE}
- LayerFault: {span: 03:14:10-03:20:49, node: n1, layer: PROBE}
- LayerFault: {span: 03:15:46-03:20:38, node: n2, layer: CACHE}
- Outage: {span: 03:15:51-03:16:55, nodes: [n5]}
- Outage: {span: 03:17:45-03:18:51, nodes: [n5]}
- Restart: {span: 03:18:30}
- Outage: {span: 03:19:47-03:44:47, nodes: [n5]}
