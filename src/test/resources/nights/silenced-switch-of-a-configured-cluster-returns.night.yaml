seed: 1
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: m1, team: web, env: prod, place: sw3}
  - {name: m2, team: web, env: prod, place: sw2}
  - {name: m3, team: web, env: prod, place: sw3}
  - {name: m4, team: web, env: prod, place: sw2}
  - {name: m5, team: web, env: prod, place: sw3}
  quorum: [m1, m2, m3]
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 10000
events:
- Outage: {span: 03:05:00-03:10:00, nodes: [n1, n2, n3]}
- Press: {span: 03:07:00, silences: true, choice: 0}
- Chosen: {span: 03:07:00, receiver: slack, alert: "nodes_unreachable switch sw1"}
- Outage: {span: 03:20:00-03:40:00, nodes: [n1, n2, n3]}
