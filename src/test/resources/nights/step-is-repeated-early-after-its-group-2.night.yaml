# a call is repeated: manager-phone gets "escalated redis_down n4/redis_up{env=prod, instance=n4:9100, job=node, switch=sw2}" at 03:40:37 (No acknowledgment after 30 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1200162
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 540}, {to: [shop-lead], after: 1260}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4440
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n4, n3]}
- LayerFault: {span: 03:09:45-03:43:25, node: n1, layer: PROXY}
- LayerFault: {span: 03:10:05-03:31:07, node: n3, layer: PROBE}
- LayerFault: {span: 03:10:07-03:43:17, node: n4, layer: CACHE}
- Silence: {span: 03:28:02-03:58:49, matchers: [{label: instance, values: [n1:9100]}]}
