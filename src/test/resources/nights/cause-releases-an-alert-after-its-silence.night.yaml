# a returning problem misses a step: OrdersFail n3{team=db} is back, and oncall is not called by "oncall after 5m" from 03:51:20 to 03:52:29
seed: 1348493
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: test, place: sw3}
  quorum: []
  rows: []
  windows: []
  handover: 4860
events:
- RuleException: {span: 03:00:00, type: DatabaseOffline, hold: 300}
- SteadyScrapes: {span: 03:00:00, every: 30}
- Silence: {span: 03:05:52-03:46:08, matchers: [{label: node, values: [n3]}]}
- Firing: {span: 03:33:15-03:40:32, name: DatabaseOffline, node: n3, labels: {instance: n3:9004, job: service-9004, severity: critical, team: web}}
- Firing: {span: 03:40:59-04:16:15, name: OrdersFail, node: n3, labels: {instance: n3:9010, job: service-9010, severity: critical, team: db}}
- Firing: {span: 03:41:20-03:48:27, name: DatabaseOffline, node: n3, labels: {instance: n3:9004, job: service-9004, severity: critical, team: web}}
- Firing: {span: 03:56:57-04:04:15, name: DatabaseOffline, node: n3, labels: {instance: n3:9004, job: service-9004, severity: critical, team: web}}
