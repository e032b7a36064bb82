# a call is not due: shop-lead-call gets "fired nodes_unreachable tocsin" at 03:39:03 (reminder: still not acknowledged)
seed: 1300734
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: shop, env: prod, place: sw3}
  - {name: n12, team: db, env: prod, place: sw9}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:09:00-03:30:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 480}, {to: [shop-lead], after: 780, every: 1200}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 360}, {to: [shop-lead], after: 1260, every: 960}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 900
events:
- ContactMethod: {span: 03:00:00, receiver: shop-lead-call, after: 300, every: 540}
- Firing: {span: 03:12:03-03:34:04, name: HighErrorRate, node: n4, labels: {instance: n4:8002, job: service-8002, severity: critical, team: shop}}
- Outage: {span: 03:23:21-04:01:15, nodes: [n4, n12]}
