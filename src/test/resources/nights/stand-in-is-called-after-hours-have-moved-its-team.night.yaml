# somebody off the route is called: db-a-phone gets "escalated node_failure n6" at 03:36:23 (No acknowledgment after 30 minutes; to oncall (no one can be reached), manager (cannot be reached))
seed: 1400457
installation:
  teams: [db, shop]
  nodes:
  - {name: n6, team: db, env: prod, place: sw1, appTeam: shop}
  quorum: []
  rows: []
  windows: []
  handover: 1260
events:
- DeadMethod: {span: 03:01:10-04:05:10, receiver: manager-phone}
- DeadMethod: {span: 03:03:47-04:10:47, receiver: ops-b-phone}
- DeadMethod: {span: 03:11:39-03:42:39, receiver: ops-a-phone}
- Outage: {span: 03:15:48-03:43:06, nodes: [n6]}
- Edit: {span: 03:20:54, rows: [{labels: [{label: team, values: [db]}], hours: 03:30:00-09:40:00, receivers: [db-chat], groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}]}
