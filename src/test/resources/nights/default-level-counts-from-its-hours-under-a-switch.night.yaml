# The row of a dead server says never until 03:08, and a switch then takes over.
seed: 1
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n6, team: web, env: prod, place: sw1}
  - {name: n4, team: web, env: prod, place: sw4}
  - {name: n7, team: web, env: prod, place: sw7}
  - {name: n8, team: web, env: prod, place: sw8}
  quorum: []
  rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [], hours: 02:00:00-03:08:00, groupWait: 30, groupBy: "", unless: []},
    {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, groupBy: "", unless: []}]
  windows: []
  handover: 7000
events:
- Outage: {span: 03:04:00-03:40:00, nodes: [n2]}
- Firing: {span: 03:04:10-03:40:00, name: HighErrorRate, node: n2, labels: {instance: n2:8001, job: service-8001, severity: critical, team: shop}}
- Outage: {span: 03:08:30-03:40:00, nodes: [n6]}
