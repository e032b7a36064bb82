# a call is not due: manager-phone gets "escalated nodes_unreachable tocsin" at 03:38:46 (No acknowledgment after 15 minutes; to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1417312
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw4}
  - {name: n3, team: db, env: prod, place: sw3}
  - {name: n5, team: shop, env: prod, place: sw4}
  quorum: []
  rows: []
  windows: []
  handover: 1860
events:
- Outage: {span: 03:23:26-03:24:45, nodes: [n5, n1]}
- Outage: {span: 03:26:21-03:57:57, nodes: [n5, n3, n1]}
- Edit: {span: 03:32:21, rows: [{labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 600}, {to: [shop-lead], after: 1500, every: 600}], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 180}], groupWait: 30, groupBy: "", unless: []}]}
