# A wider cause takes over from a switch, and both have the default escalation. Its levels must keep their times.
seed: 812261
installation:
  teams: [db, shop]
  nodes:
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1860
events:
- Outage: {span: 03:05:43-03:28:55, nodes: [n3, n4]}
- Outage: {span: 03:09:13-03:28:52, nodes: [n2]}
