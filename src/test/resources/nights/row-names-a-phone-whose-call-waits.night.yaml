# a route is not told: the exporter of n3 is gone, and db-b-phone does not know from 03:19 to 03:20:30
seed: 1398514
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:19:00-09:40:00, receivers: [db-chat, db-b-phone], steps: [{to: [db-chat], after: 900, every: 900}], groupWait: 30, continues: true, groupBy: none, unless: []}
  windows: []
  handover: 1140
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 360, every: 600, onlyCritical: true}
- LostExporter: {span: 03:07:36-03:31:06, node: n3}
- Takeover: {span: 03:18:41-03:45:41, rota: oncall, person: db-b}
