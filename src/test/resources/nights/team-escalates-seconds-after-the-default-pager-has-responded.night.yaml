# an acknowledged alert escalates: ops-a-phone gets "escalated nodes_down n1 and others" at 03:45:54 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1431797
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw5}
  - {name: n4, team: web, env: prod, place: sw3}
  - {name: n7, team: db, env: prod, place: sw9}
  - {name: n9, team: db, env: prod, place: sw8}
  - {name: n10, team: shop, env: prod, place: sw9}
  - {name: n11, team: web, env: prod, place: sw5}
  - {name: n12, team: shop, env: prod, place: sw3}
  - {name: n13, team: shop, env: prod, place: sw7}
  - {name: n14, team: web, env: prod, place: sw1}
  - {name: n15, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 180}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-pager], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4860
events:
- SlowReceiver: {span: 03:00:00-04:22:00, receiver: pagerduty, seconds: 59, failing: 23}
- Outage: {span: 03:40:34-04:05:57, nodes: [n10, n7, n11, n13, n1]}
- LayerFault: {span: 03:41:21-04:02:30, node: n4, layer: PROBE}
- Answer: {span: 03:45:49, choice: 978, lasts: 240}
- Chosen: {span: 03:45:49, receiver: pagerduty, alert: "nodes_down n1 and others"}
