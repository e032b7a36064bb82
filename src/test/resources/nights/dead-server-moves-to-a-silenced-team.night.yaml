# a response covers what was not shown: InstanceDown fires, and pagerduty does not know from 03:53:03 to 03:54:33
seed: 1366996
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: db, env: prod, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 1140
events:
- Silence: {span: 03:41:54-04:19:20, matchers: [{label: team, values: [shop]}]}
- Outage: {span: 03:47:48-04:00:07, nodes: [n2], prometheus: true}
- Relabel: {span: 03:53:03, node: n2, team: shop}
