# a route is not told: n3 has linux_raid_degraded, and web-chat does not know from 03:31 to 03:32:30
seed: 1336213
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:31:00-27:24:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 600}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4620
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- DegradedRaid: {span: 03:08:21-03:38:43, node: n3, leavesAt: 1063}
- Relabel: {span: 03:25:10, node: n3, team: web}
