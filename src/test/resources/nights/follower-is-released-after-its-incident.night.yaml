# a method is left out: n2 has redis_down, and db-a-call is not notified from 03:20:40 to 03:29:40
seed: 1349492
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], steps: [], groupBy: "", unless: []}
  windows: []
  handover: 4620
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-call, after: 480, every: 360, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-a-ownpager}
- LayerFault: {span: 03:14:08-03:43:42, node: n2, layer: PROBE}
- LayerFault: {span: 03:15:10-03:31:44, node: n2, layer: CACHE}
- LayerFault: {span: 03:15:49-03:32:05, node: n3, layer: DATABASE}
- LayerFault: {span: 03:22:04-03:32:04, node: n3, layer: PROBE}
- Press: {span: 03:22:32, silences: true, choice: 207}
- Chosen: {span: 03:22:32, receiver: db-a-call, alert: "component_unhealthy n2/site{env=prod, instance=n2:9100, job=node, switch=sw1}"}
