# A follower was named only in the message of another follower, which is then silenced. It needs a message of its own.
seed: 20158
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: web, env: prod, place: sw1}
  quorum: []
  rows: []
  windows: []
  handover: 3060
events:
- LayerFault: {span: 03:19:40-03:45:33, node: n2, layer: PROBE}
- LayerFault: {span: 03:19:50-03:38:59, node: n2, layer: DISK}
- LayerFault: {span: 03:20:17-03:38:37, node: n2, layer: PROXY}
- Silence: {span: 03:22:17-03:28:27, matchers: [{label: alertname, values: [disk_usage]}]}
