# A server fails again after a hand-over that has passed a waiting call on. The new person must be paged at once.
seed: 701199
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 420}, {to: [db-oncall, db-lead], after: 1320}], groupBy: "", unless: []}
  windows: []
  handover: 2760
events:
- LaterCall: {span: 03:00:00, person: db-a, after: 420}
- Outage: {span: 03:21:48-03:22:53, nodes: [n4]}
- Takeover: {span: 03:22:55-03:48:55, rota: db-oncall, person: db-b}
- Outage: {span: 03:23:53-03:47:53, nodes: [n4]}
