# Two alerts follow an outage that nobody has acknowledged, and their own acknowledgement expires.
seed: 1326364
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: test, place: sw4}
  - {name: n2, team: db, env: prod, place: sw5}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n17, team: db, env: prod, place: sw5}
  - {name: n18, team: db, env: prod, place: sw6}
  - {name: n19, team: db, env: prod, place: sw2}
  - {name: n20, team: shop, env: prod, place: sw6}
  - {name: n21, team: shop, env: prod, place: sw4}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 300}, {to: [shop-oncall, shop-lead], after: 1440}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 1140
events:
- DependsOn: {span: 03:00:00, node: site2, upstream: [n3]}
- Outage: {span: 03:16:57-03:59:42, nodes: [n19]}
- Outage: {span: 03:18:04-03:35:10, nodes: [site2, site1, n1, n2]}
- Silence: {span: 03:18:36-03:22:25, matchers: [{label: node, values: [n3]}]}
- LayerFault: {span: 03:18:37-03:34:41, node: n3, layer: PROBE}
- LayerFault: {span: 03:19:03-03:45:30, node: n3, layer: CACHE}
- Answer: {span: 03:22:27, choice: 203, lasts: 240}
- Chosen: {span: 03:22:27, receiver: shop-b-phone, alert: "redis_down n3/redis_up{env=prod, instance=n3:9100, job=node, switch=sw2}"}
