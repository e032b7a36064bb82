# A server dies in the second in which its missing data becomes critical, so that alert rises and falls at once.
seed: 814227
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: db, env: prod, place: sw1}
  quorum: []
  rows: []
  windows: []
  handover: 4380
events:
- LostExporter: {span: 03:30:23-03:51:58, node: n4}
- Outage: {span: 03:35:58-03:51:58, nodes: [n4]}
