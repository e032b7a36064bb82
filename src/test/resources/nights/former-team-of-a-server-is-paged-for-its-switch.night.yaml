# a call is not due: shop-a-phone gets "fired nodes_unreachable switch sw2" at 03:11:23 (switch sw2 may be down: n1 and n2 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1357784
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n2, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:45:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 180}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4620
events:
- LostExporter: {span: 03:02:04-03:22:03, node: n1}
- Firing: {span: 03:10:31-03:11:45, name: AppServerDown, node: n1, labels: {instance: n1:8000, job: service-8000, severity: warning, team: shop}}
- Relabel: {span: 03:10:57, node: n1, team: db}
- Outage: {span: 03:11:03-03:22:03, nodes: [n1, n2]}
