# a call is not due: db-a/push gets "fired AppServerDown n5{team=db}" at 03:28:33 (reminder: still not acknowledged)
seed: 1364990
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: shop, env: test, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:27:00-09:40:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 240}], groupWait: 30, groupBy: switch, unless: [[{label: env, values: [prod]}], [{label: node, values: [n6]}]], zone: America/Halifax}
  - {labels: [{label: team, values: [db]}], severity: critical, receivers: [db-oncall], steps: [{to: [db-oncall], after: 480}, {to: [db-lead], after: 1020, every: 900}], groupWait: 30, delay: 300, groupBy: "", unless: []}
  windows: []
  handover: 5160
events:
- ContactMethod: {span: 03:00:00, receiver: db-a/push, every: 600}
- Firing: {span: 03:05:33-03:33:57, name: AppServerDown, node: n5, labels: {instance: n5:8003, job: service-8003, severity: critical, team: db}}
