# somebody off the route is informed: shop-a/sms gets "resolved QueueStuck n5{team=db}" at 04:03:45 (back to normal)
seed: 1430010
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:21:00-03:54:00, receivers: [db-chat], steps: [{to: [db-chat], after: 360, every: 360}], groupWait: 30, continues: true, delay: 120, groupBy: "", unless: [], zone: Asia/Kathmandu}
  - {labels: [{label: team, values: [shop]}], hours: 03:27:00-09:40:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 300}], groupWait: 30, delay: 180, groupBy: "", unless: [[{label: alertname, values: [disk_usage, QueueStuck]}], [{label: team, values: [shop]}, {label: severity, values: [warning]}]], zone: America/St_Johns}
  windows: []
  handover: 3780
events:
- ContactMethod: {span: 03:00:00, receiver: shop-a/sms, onlyCritical: true}
- Outage: {span: 03:47:50-04:03:15, nodes: [n5]}
- Firing: {span: 03:49:51-04:03:45, name: QueueStuck, node: n5, labels: {instance: n5:8032, job: service-8032, severity: critical, team: db}}
