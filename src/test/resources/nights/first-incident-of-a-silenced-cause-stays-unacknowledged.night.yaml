# a silenced incident pages: db-b-ownpager gets "routed haproxy_backend_down n3/haproxy_backend_up{backend=shop, env=prod, instance=n3:9100, job=node, switch=sw1}" at 03:28:57, and no acknowledgement from 03:41:24 to 03:41:24
seed: 1351942
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n3, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], steps: [{to: [db-chat], after: 720, every: 720}], groupWait: 120, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 1500
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n3]}
- ContactMethod: {span: 03:00:00, receiver: db-b-ownpager}
- LayerFault: {span: 03:27:54-03:54:25, node: n3, layer: PROXY}
- LayerFault: {span: 03:28:15-03:44:38, node: n2, layer: PROXY}
- LayerFault: {span: 03:28:27-03:44:52, node: n2, layer: PROBE}
- Press: {span: 03:31:22, silences: true, choice: 506}
- Chosen: {span: 03:31:22, receiver: db-b-phone, alert: "haproxy_backend_down n3/haproxy_backend_up{backend=shop, env=prod, instance=n3:9100, job=node, switch=sw1}"}
- Silence: {span: 03:41:24-04:07:06, matchers: [{label: team, values: [db]}]}
