# a call is not due: db-lead-phone gets "escalated postgresql_down n1/pg_up{env=prod, instance=n1:9100, job=node, switch=sw6}" at 03:31:03 (No acknowledgment after 15 minutes (the problem comes and goes); to db-lead)
seed: 1344568
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw6}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:23:00-27:20:00, receivers: [db-chat, db-oncall], groupWait: 30, continues: true, delay: 180, groupBy: none, unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, hours: 03:23:00-27:20:00, receivers: [db-oncall], steps: [{to: [db-oncall], after: 480}, {to: [db-lead], after: 900, every: 960}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 2700
events:
- LayerFault: {span: 03:15:33-03:16:51, node: n1, layer: DATABASE}
- LayerFault: {span: 03:30:16-03:39:19, node: n1, layer: DATABASE}
