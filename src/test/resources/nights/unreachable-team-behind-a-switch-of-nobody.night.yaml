# a step is missed: n4 is dead, and shop-oncall is not called by "shop-oncall after 7m" from 03:23:09 to 03:31:09
seed: 1411748
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 420}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1980
events:
- DeadMethod: {span: 03:15:34-03:56:34, receiver: shop-a-phone}
- DeadMethod: {span: 03:16:15-04:51:15, receiver: shop-b-phone}
- Outage: {span: 03:22:34-03:45:55, nodes: [n1, n4]}
