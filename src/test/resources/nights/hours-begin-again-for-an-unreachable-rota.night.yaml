# a step is missed: n3 is dead, and shop-oncall is not called by "shop-oncall after 3m" from 03:42 to 03:46
seed: 1423007
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: test, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 03:42:00-27:23:00, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 180}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1560
events:
- DeadMethod: {span: 03:00:00-03:40:00, receiver: shop-a-phone}
- DeadMethod: {span: 03:00:00-04:12:00, receiver: shop-b-phone}
- Outage: {span: 03:12:03-03:55:32, nodes: [n3]}
