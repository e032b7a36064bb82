# A consequence fails for eight minutes in every 22, under a row with a delay of ten.
seed: 1
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: db, env: prod, place: sw3}
  quorum: []
  rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-pager], steps: [{to: [shop-oncall], after: 180}], delay: 600, groupWait: 30, groupBy: "", unless: []},
    {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, groupBy: "", unless: []}]
  windows: []
  handover: 7000
events:
- Outage: {span: 03:03:00-03:59:00, nodes: [n3]}
- Firing: {span: 03:04:00-03:12:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:26:00-03:34:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
- Firing: {span: 03:48:00-03:56:00, name: HighErrorRate, node: n3, labels: {instance: n3:8001, job: service-8001, severity: critical, team: shop}}
