# a call is not due: manager-phone gets "escalated quorum_lost default" at 03:46:07 (No acknowledgment after 18 minutes; to manager)
seed: 1425973
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n6, team: shop, env: prod, place: sw2}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 420}, {to: [manager], after: 1080, every: 1020}], groupWait: 30, groupBy: "", unless: []}
  windows:
  - {span: 03:39:00-03:51:00, matchers: [{label: switch, values: [sw2]}]}
  handover: 840
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Outage: {span: 03:27:47-04:04:01, nodes: [n2, n3, n6]}
