# a call is repeated: ops-b-call gets "fired AppServerDown n4{team=db}" at 04:02:12 (reminder: still not acknowledged)
seed: 1402433
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n4, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:31:00-27:26:00, receivers: [shop-chat, shop-oncall], groupWait: 30, delay: 120, groupBy: none, unless: []}
  windows: []
  handover: 660
events:
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 300}
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, after: 60, every: 420}
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:32:24-04:08:08, name: AppServerDown, node: n4, labels: {instance: n4:8002, job: service-8002, severity: critical, team: db}}
- Outage: {span: 03:39:04-04:21:25, nodes: [n3]}
- Silence: {span: 03:48:05-03:57:12, matchers: [{label: switch, values: [sw2]}]}
