# somebody off the route is informed: db-a/push gets "resolved QueueStuck n4{team=shop}" at 03:55:27 (back to normal)
seed: 1423070
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:26:00, receivers: [db-chat, db-oncall], steps: [{to: [db-oncall], after: 600}], groupWait: 30, groupBy: "", unless: [], zone: America/Los_Angeles}
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:42:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 540}], groupWait: 30, groupBy: "", unless: [], zone: America/Halifax}
  windows: []
  handover: 2820
events:
- ContactMethod: {span: 03:00:00, receiver: db-a/push}
- Outage: {span: 03:20:59-03:54:57, nodes: [n4]}
- Firing: {span: 03:26:35-03:55:27, name: QueueStuck, node: n4, labels: {instance: n4:8027, job: service-8027, severity: critical, team: shop}}
