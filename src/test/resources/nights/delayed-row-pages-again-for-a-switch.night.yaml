# a call is repeated: db-a-phone gets "fired nodes_unreachable switch sw1" at 03:27:32 (switch sw1 may be down: n1 and n2 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1400988
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], steps: [], groupWait: 120, continues: true, delay: 240, groupBy: "", unless: []}
  windows: []
  handover: 1800
events:
- QuietHours: {span: 03:00:00-03:25:00, person: db-a}
- LostExporter: {span: 03:13:29-03:42:57, node: n2}
- Outage: {span: 03:22:57-03:42:57, nodes: [n1, n2]}
