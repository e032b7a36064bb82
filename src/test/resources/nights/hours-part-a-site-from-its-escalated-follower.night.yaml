# a call is repeated: manager-phone gets "escalated component_unhealthy n1/site{env=prod, instance=n1:9100, job=node, switch=sw6}" at 04:03:53 (No acknowledgment after 30 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1413357
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw6}
  - {name: n4, team: db, env: prod, place: sw4}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:50:00-09:40:00, receivers: [db-chat], steps: [{to: [db-chat], after: 480, every: 480}], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 4680
events:
- DependsOn: {span: 03:00:00, node: n4, upstream: [n1]}
- LayerFault: {span: 03:33:04-03:57:10, node: n4, layer: PROBE}
- LayerFault: {span: 03:33:53-04:09:28, node: n1, layer: PROBE}
