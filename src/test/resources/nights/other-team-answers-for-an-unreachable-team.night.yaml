# Nobody of db can be reached, and shop acknowledges the dead server for its own application.
seed: 1371555
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-pager, db-oncall], steps: [{to: [db-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4440
events:
- DeadMethod: {span: 03:00:00-03:35:00, receiver: db-a-phone}
- DeadMethod: {span: 03:00:00-04:09:00, receiver: db-b-phone}
- Outage: {span: 03:20:36-04:00:52, nodes: [n3]}
- Firing: {span: 03:22:12-03:58:12, name: CrashLoop, node: n3, labels: {instance: n3:8000, job: service-8000, severity: critical, team: shop}}
- Answer: {span: 03:27:15, choice: 778}
- Chosen: {span: 03:27:15, receiver: shop-chat, alert: "node_failure n3"}
