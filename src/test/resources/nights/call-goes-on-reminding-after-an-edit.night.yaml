# somebody off the route is called: ops-b-call gets "fired HighErrorRate default{team=shop}" at 03:43:40 (reminder: still not acknowledged)
seed: 1394995
installation:
  teams: [db, shop]
  nodes: []
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1320
events:
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, every: 720, onlyCritical: true}
- Firing: {span: 03:26:40-03:59:16, name: HighErrorRate, labels: {job: service-8000, severity: critical, team: shop}}
- Edit: {span: 03:33:12, rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], groupWait: 120, continues: true, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager, shop-oncall], steps: [{to: [shop-oncall], after: 540}, {to: [shop-oncall, shop-lead], after: 1080, every: 1080}], groupWait: 120, delay: 240, groupBy: "", unless: []}]}
