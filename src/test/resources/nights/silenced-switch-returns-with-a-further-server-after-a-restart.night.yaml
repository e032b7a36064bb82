seed: 1
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw2}
  - {name: n5, team: db, env: prod, place: sw2}
  - {name: n6, team: db, env: prod, place: sw2}
  - {name: n7, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 10000
events:
- Outage: {span: 03:05:00-03:10:00, nodes: [n1, n2]}
- Press: {span: 03:07:00, silences: true, choice: 0}
- Chosen: {span: 03:07:00, receiver: slack, alert: "nodes_unreachable switch sw1"}
- Outage: {span: 03:20:00-03:25:00, nodes: [n1, n2]}
- Restart: {span: 03:45:00}
- Outage: {span: 03:50:00-04:00:00, nodes: [n1, n2, n3]}
