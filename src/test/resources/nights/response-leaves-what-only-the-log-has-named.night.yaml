# a response covers what was not shown: n4 has component_unhealthy, and slack does not know from 03:39 to 03:40:30
seed: 1334428
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: web, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:32:00-03:39:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2400
events:
- Silence: {span: 03:30:26-03:32:47, matchers: [{label: alertname, values: [component_unhealthy]}]}
- LayerFault: {span: 03:30:50-03:55:32, node: n4, layer: PROBE}
- LayerFault: {span: 03:31:22-03:55:44, node: n4, layer: CACHE}
- Answer: {span: 03:31:58, choice: 518, lasts: 238}
- Chosen: {span: 03:31:58, receiver: pagerduty, alert: "redis_down n4/redis_up{env=prod, instance=n4:9100, job=node, switch=sw3}"}
- Answer: {span: 03:37:38, choice: 697, lasts: 840}
- Chosen: {span: 03:37:38, receiver: slack, alert: "redis_down n4/redis_up{env=prod, instance=n4:9100, job=node, switch=sw3}"}
