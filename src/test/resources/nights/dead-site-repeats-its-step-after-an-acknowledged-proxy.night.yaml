# a call is repeated: db-a-phone gets "escalated node_failure site2" at 03:45:45 (No acknowledgment after 4 minutes; to db-oncall (db-a))
seed: 1380468
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: db, env: test, place: sw2}
  - {name: n4, team: db, env: prod, place: sw3}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 240}, {to: [db-lead], after: 900, every: 780}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3240
events:
- DependsOn: {span: 03:00:00, node: n2, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n2]}
- Outage: {span: 03:31:40-03:53:19, nodes: [site2, site1]}
- LayerFault: {span: 03:32:36-03:41:15, node: n4, layer: PROXY}
- Press: {span: 03:37:09, choice: 843}
- Chosen: {span: 03:37:09, receiver: db-chat, alert: "haproxy_backend_down n4/haproxy_backend_up{backend=shop, env=prod, instance=n4:9100, job=node, switch=sw3}"}
