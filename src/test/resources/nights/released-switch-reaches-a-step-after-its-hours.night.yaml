# a call is not due: db-lead-phone gets "fired nodes_unreachable switch sw2" at 03:30:27 (switch sw2 may be down: n1 and n2 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1321654
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n6, team: db, env: prod, place: sw6}
  - {name: n9, team: db, env: prod, place: sw6}
  quorum: []
  rows: []
  windows: []
  handover: 3660
events:
- Outage: {span: 03:05:55-03:29:57, nodes: [n9, n6]}
- Outage: {span: 03:06:26-03:35:57, nodes: [n1, n2]}
- Edit: {span: 03:15:21, rows: [{labels: [{label: team, values: [db]}], hours: 03:23:00-09:40:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 300}, {to: [db-oncall, db-lead], after: 1440, every: 780}], groupWait: 120, groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 300}, {to: [db-lead], after: 900, every: 1200}], groupWait: 30, groupBy: "", unless: []}]}
