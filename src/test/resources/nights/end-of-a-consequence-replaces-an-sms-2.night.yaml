# somebody off the route is informed: shop-a/sms gets "resolved HighErrorRate n3{team=db}" at 04:24:22 (back to normal)
seed: 1328540
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:59:00-27:49:00, receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 540}, {to: [db-oncall, db-lead], after: 840, every: 960}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 420}], groupWait: 30, groupBy: "", unless: [[{label: node, values: [n2]}], [{label: env, values: [test]}], [{label: node, values: [n4]}]]}
  windows: []
  handover: 2820
events:
- ContactMethod: {span: 03:00:00, receiver: shop-a/sms}
- Outage: {span: 03:33:43-04:17:22, nodes: [n3]}
- Firing: {span: 03:36:32-04:24:22, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: db}}
- Edit: {span: 03:57:38, rows: [{labels: [{label: team, values: [db]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: [[{label: env, values: [test]}]]}]}
