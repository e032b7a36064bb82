# An edit prolongs the delay of a row while that is running.
seed: 1303732
installation:
  teams: [db, shop]
  nodes:
  - {name: n6, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager, shop-oncall], steps: [{to: [shop-oncall], after: 540}, {to: [shop-lead], after: 1440}], groupWait: 30, delay: 60, groupBy: none, unless: []}
  windows: []
  handover: 2400
events:
- Firing: {span: 03:25:22-04:07:49, name: AppServerDown, node: n6, labels: {instance: n6:8000, job: service-8000, severity: critical, team: shop}}
- Edit: {span: 03:25:28, rows: [{labels: [{label: team, values: [shop]}], hours: 02:00:00-03:43:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 360}], groupWait: 30, delay: 180, groupBy: "", unless: []}]}
