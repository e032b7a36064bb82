# a method is left out: n3 is dead, and ops-a-call is not notified from 03:35:35 to 03:36:35
seed: 1334870
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 300}, {to: [db-oncall, db-lead], after: 1140, every: 900}], groupBy: "", unless: []}
  windows: []
  handover: 3420
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, every: 720, onlyCritical: true}
- Outage: {span: 03:20:00-04:03:30, nodes: [n3]}
- Takeover: {span: 03:34:55-04:06:55, rota: db-oncall, person: ops-a}
