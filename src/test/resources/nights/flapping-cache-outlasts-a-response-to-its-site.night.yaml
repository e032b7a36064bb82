# a return repeats a step: web-chat gets "escalated redis_down n2/redis_up{env=prod, instance=n2:9100, job=node, switch=sw2}" at 04:00:49 (No acknowledgment after 10 minutes (the problem comes and goes); to web-oncall (web-b))
seed: 1308697
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: web, env: prod, place: sw2}
  - {name: n4, team: web, env: prod, place: sw4}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:30:00-04:20:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 300}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-pager], steps: [{to: [web-oncall], after: 600}, {to: [web-oncall, web-lead], after: 1080}], groupBy: "", unless: []}
  windows: []
  handover: 360
events:
- LayerFault: {span: 03:49:00-03:50:24, node: n2, layer: CACHE}
- LayerFault: {span: 03:50:12-04:22:53, node: n4, layer: DATABASE}
- LayerFault: {span: 03:51:41-03:53:03, node: n2, layer: CACHE}
- LayerFault: {span: 03:54:00-04:17:02, node: n1, layer: PROXY}
- LayerFault: {span: 03:54:31-04:11:37, node: n2, layer: PROBE}
- LayerFault: {span: 03:54:42-03:55:23, node: n2, layer: CACHE}
- LayerFault: {span: 03:56:19-03:57:51, node: n2, layer: CACHE}
- LayerFault: {span: 03:58:56-04:13:47, node: n2, layer: CACHE}
- Press: {span: 04:00:49, choice: 659}
- Chosen: {span: 04:00:49, receiver: web-chat, alert: "component_unhealthy n2/site{env=prod, instance=n2:9100, job=node, switch=sw2}"}
