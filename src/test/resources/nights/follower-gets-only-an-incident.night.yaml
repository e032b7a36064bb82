# A follower gets an incident of its own. The other methods of that person have the leader's page, which names it.
seed: 700514
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw1}
  quorum: []
  rows: []
  windows: []
  handover: 900
events:
- ContactMethod: {span: 03:00:00, receiver: web-lead-call, after: 180, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: web-lead-ownpager}
- LayerFault: {span: 03:40:50-03:54:11, node: n2, layer: PROBE}
- LayerFault: {span: 03:41:15-03:58:00, node: n2, layer: PROXY}
- LayerFault: {span: 03:42:37-04:08:26, node: n2, layer: DISK}
- Edit: {span: 03:43:43, rows: [{labels: [{label: team, values: [web]}], receivers: [web-chat, web-pager, web-lead], steps: [{to: [web-oncall], after: 300}], groupWait: 30, groupBy: "", unless: []}]}
