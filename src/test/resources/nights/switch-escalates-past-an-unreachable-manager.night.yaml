# an acknowledged alert escalates: ops-a-phone gets "escalated nodes_unreachable switch sw5" at 04:14:22 (Early, as those who were notified cannot be reached; to ops-a)
seed: 1425777
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw5}
  - {name: n16, team: db, env: prod, place: sw5}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 360}, {to: [manager], after: 1500, every: 1080}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2700
events:
- DeadMethod: {span: 03:00:00-04:30:00, receiver: manager-phone}
- Outage: {span: 03:49:02-04:30:03, nodes: [n2, n16]}
- Press: {span: 03:53:01, choice: 871}
- Chosen: {span: 03:53:01, receiver: db-chat, alert: "nodes_unreachable switch sw5"}
