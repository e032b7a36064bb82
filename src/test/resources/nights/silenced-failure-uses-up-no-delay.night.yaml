# A consequence fails under a silence, and later for less than the delay of its row.
seed: 1
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: db, env: prod, place: sw3}
  quorum: []
  rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-pager], steps: [{to: [shop-oncall], after: 180}], delay: 300, groupWait: 30, groupBy: "", unless: []},
    {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, groupBy: "", unless: []}]
  windows: []
  handover: 7000
events:
- Outage: {span: 03:03:00-03:59:00, nodes: [n3]}
- Firing: {span: 03:05:00-03:06:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:15:00-03:15:30, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Silence: {span: 03:04:30-03:08:00, matchers: [{label: team, values: [shop]}]}
