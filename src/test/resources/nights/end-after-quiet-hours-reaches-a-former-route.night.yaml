# somebody off the route is informed: ops-a-phone gets "resolved QueueStuck n5{team=db}" at 04:04 (back to normal)
seed: 1358138
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: shop, env: prod, place: sw2}
  - {name: n6, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager, db-oncall], steps: [{to: [db-oncall], after: 480}, {to: [db-lead], after: 1320, every: 900}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 540}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4320
events:
- Outage: {span: 03:06:46-03:18:09, nodes: [n6]}
- QuietHours: {span: 03:10:00-04:04:00, person: ops-a}
- Outage: {span: 03:11:27-03:23:12, nodes: [n5]}
- Firing: {span: 03:15:22-03:23:42, name: QueueStuck, node: n5, labels: {instance: n5:8034, job: service-8034, severity: critical, team: db}}
- Edit: {span: 03:23:02, rows: [{labels: [{label: team, values: [db]}], receivers: [noc, db-oncall], steps: [{to: [noc], after: 2280, every: 2280}], groupWait: 30, groupBy: "", unless: []}]}
