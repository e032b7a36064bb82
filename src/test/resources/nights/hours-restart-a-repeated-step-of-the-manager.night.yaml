# a call is repeated: manager-phone gets "escalated node_failure n2" at 04:18 (No acknowledgment after 16 minutes; to manager)
seed: 1416693
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 360}, {to: [db-lead], after: 960, every: 1200}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:46:00-04:02:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 360}, {to: [shop-oncall, shop-lead], after: 1260, every: 720}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 180}, {to: [manager], after: 960, every: 1140}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1560
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:43:48-04:36:05, name: HighErrorRate, node: n2, labels: {instance: n2:8001, job: service-8001, severity: critical, team: shop}}
- Outage: {span: 03:45:35-04:29:05, nodes: [n2]}
