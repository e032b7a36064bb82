# somebody off the route is informed: shop-a/sms gets "resolved QueueStuck n2{team=db}" at 03:50:44 (back to normal)
seed: 1352350
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: test, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:28:00, receivers: [db-chat, db-oncall], steps: [{to: [db-chat], after: 480, every: 480}], groupWait: 30, continues: true, groupBy: "", unless: [[{label: node, values: [n4]}]], zone: America/Halifax}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 180}, {to: [shop-lead], after: 840, every: 720}], groupWait: 30, groupBy: switch, unless: [[{label: team, values: [shop]}, {label: severity, values: [warning]}], [{label: alertname, values: [disk_usage, QueueStuck]}]]}
  windows: []
  handover: 2700
events:
- ContactMethod: {span: 03:00:00, receiver: shop-a/sms}
- Outage: {span: 03:07:35-03:50:14, nodes: [n2]}
- Firing: {span: 03:18:44-03:50:44, name: QueueStuck, node: n2, labels: {instance: n2:8026, job: service-8026, severity: critical, team: db}}
