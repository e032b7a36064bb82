# a call is not due: shop-lead-phone gets "fired AppServerDown n2{team=shop}" at 03:39:35 (reminder: still not acknowledged)
seed: 1376153
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: test, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:37:00-03:54:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 420}, {to: [shop-lead], after: 960}], groupWait: 120, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 240}, {to: [shop-oncall, shop-lead], after: 900}], groupWait: 30, groupBy: switch, unless: []}
  windows: []
  handover: 5100
events:
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone, every: 660}
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:13:35-03:52:36, name: AppServerDown, node: n2, labels: {instance: n2:8001, job: service-8001, severity: critical, team: shop}}
