# a call is not due: db-a-phone gets "escalated node_failure site1" at 03:55:35 (db-a is on call now, in place of db-lead)
seed: 1428734
installation:
  teams: [db, shop]
  nodes:
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-chat], after: 720, every: 720}], groupWait: 30, continues: true, delay: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [noc, db-oncall], steps: [{to: [noc], after: 2220, every: 2220}], groupBy: "", unless: []}
  windows: []
  handover: 5340
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone, every: 420}
- ContactMethod: {span: 03:00:00, receiver: db-lead-call, after: 420}
- Outage: {span: 03:20:00-04:04:40, nodes: [site1]}
- Takeover: {span: 03:43:32-03:52:32, rota: db-oncall, person: db-lead}
