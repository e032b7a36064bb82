# a call is repeated: web-b-phone gets "escalated component_unhealthy n4/site{env=prod, instance=n4:9100, job=node, switch=sw1}" at 03:52:15 (No acknowledgment after 5 minutes; to web-oncall (web-b))
seed: 1371274
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: web, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 300}, {to: [web-lead], after: 1440, every: 840}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 600
events:
- LayerFault: {span: 03:25:42-03:57:48, node: n4, layer: PROBE}
- LayerFault: {span: 03:27:15-03:46:59, node: n4, layer: PROXY}
- Press: {span: 03:31:18, choice: 223, late: 40}
- Chosen: {span: 03:31:18, receiver: web-b-phone, alert: "haproxy_backend_down n4/haproxy_backend_up{backend=shop, env=prod, instance=n4:9100, job=node, switch=sw1}"}
