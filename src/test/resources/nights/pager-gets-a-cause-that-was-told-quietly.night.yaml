# a method is left out: n1 has disk_usage, and web-a-call is not notified from 03:30:57 to 03:32:27
seed: 1343197
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw6}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4980
events:
- ContactMethod: {span: 03:00:00, receiver: web-a-call, every: 720, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-a-ownpager}
- LayerFault: {span: 03:24:50-03:41:03, node: n1, layer: PROBE}
- LayerFault: {span: 03:24:57-03:40:59, node: n1, layer: DISK}
