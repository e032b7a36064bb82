# somebody off the route is informed: ops-a/push gets "resolved QueueStuck n3{team=db}" at 04:22 (back to normal)
seed: 1376790
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:14:00-03:55:00, receivers: [db-chat, db-oncall], steps: [{to: [db-chat], after: 600, every: 600}], groupWait: 30, continues: true, groupBy: "", unless: [], zone: Asia/Kathmandu}
  - {labels: [{label: team, values: [db]}], hours: 03:55:00-13:55:00, receivers: [noc, db-oncall], steps: [{to: [noc], after: 2040, every: 2040}], groupWait: 30, groupBy: none, unless: [], zone: America/Halifax}
  windows: []
  handover: 4860
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a/push}
- Outage: {span: 03:51:30-04:21:30, nodes: [n3]}
- Firing: {span: 03:54:35-04:22:00, name: QueueStuck, node: n3, labels: {instance: n3:8043, job: service-8043, severity: critical, team: db}}
