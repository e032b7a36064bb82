# somebody off the route is called: ops-b-call gets "fired node_failure n1" at 03:41:02 (reminder: still not acknowledged)
seed: 1348035
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2, appTeam: shop}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 1140
events:
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, after: 240, every: 420, onlyCritical: true}
- Outage: {span: 03:24:27-04:05:40, nodes: [n1]}
- Edit: {span: 03:30:47, rows: [{labels: [{label: team, values: [db]}], receivers: [db-chat, db-oncall], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}]}
