# a call is not due: ops-b-phone gets "escalated nodes_down n1 and others" at 03:48 (No acknowledgment after 5 minutes; to oncall (ops-b))
seed: 1430442
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw3}
  - {name: n5, team: shop, env: prod, place: sw1}
  - {name: n6, team: db, env: prod, place: sw3}
  - {name: n7, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], severity: critical, hours: 03:43:00-27:34:00, receivers: [db-oncall], steps: [], groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:48:00-04:35:00, receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 960
events:
- LostExporter: {span: 03:30:32-03:54:30, node: n7}
- LostExporter: {span: 03:30:32-03:54:30, node: n6}
- LostExporter: {span: 03:30:32-03:54:30, node: n3}
- LostExporter: {span: 03:30:32-03:54:30, node: n1}
- LostExporter: {span: 03:30:32-03:54:30, node: n5}
