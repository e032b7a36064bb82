# Nobody on a rota can be reached, while the chat of its team can.
seed: 1304182
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw3}
  - {name: n10, team: db, env: prod, place: sw6}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 360}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 1260
events:
- DeadMethod: {span: 03:00:00-03:45:00, receiver: db-a-phone}
- DeadMethod: {span: 03:00:00-04:14:00, receiver: db-b-phone}
- Firing: {span: 03:09:36-03:10:26, name: CrashLoop, node: n10, labels: {instance: n10:8001, job: service-8001, severity: critical, team: db}}
- LayerFault: {span: 03:10:32-03:23:35, node: n1, layer: DISK}
