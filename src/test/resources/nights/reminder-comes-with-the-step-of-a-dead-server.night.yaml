# a call is repeated: web-a-phone gets "fired component_unhealthy n3/site{env=prod, instance=n3:9100, job=node, switch=sw3}" at 03:41:53 (reminder: still not acknowledged)
seed: 1415204
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: web, env: prod, place: sw3}
  - {name: n15, team: shop, env: prod, place: sw4}
  - {name: n17, team: db, env: prod, place: sw3}
  - {name: n18, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall, shop-lead], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-oncall], steps: [], groupWait: 30, continues: true, groupBy: none, unless: []}
  windows: []
  handover: 4320
events:
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone, every: 420}
- ContactMethod: {span: 03:00:00, receiver: web-a-phone, every: 360}
- Outage: {span: 03:26:18-03:45:18, nodes: [n18, n15]}
- LayerFault: {span: 03:28:04-04:02:20, node: n3, layer: PROBE}
- Firing: {span: 03:32:50-03:37:01, name: HighErrorRate, node: n18, labels: {instance: n18:8004, job: service-8004, severity: critical, team: web}}
