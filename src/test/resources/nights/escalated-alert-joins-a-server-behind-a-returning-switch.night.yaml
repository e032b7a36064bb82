seed: 1
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw1}
  - {name: n5, team: db, env: prod, place: sw2}
  - {name: n6, team: db, env: prod, place: sw2}
  - {name: n7, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-chat], after: 9000}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 10000
events:
- Firing: {span: 03:02:00-03:28:00, name: AppServerDown, node: n3, labels: {instance: n3:8002, job: service-8002, severity: critical, team: shop}}
- Outage: {span: 03:10:00-03:13:00, nodes: [n1, n2, n3]}
- Outage: {span: 03:17:00-03:20:00, nodes: [n1, n2, n3]}
- Outage: {span: 03:24:00-04:10:00, nodes: [n1, n2, n4]}
- Outage: {span: 03:25:00-04:10:00, nodes: [n3]}
