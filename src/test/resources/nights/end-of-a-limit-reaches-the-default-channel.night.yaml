# somebody off the route is informed: slack gets "resolved backlog n1/backlog_bytes{env=prod, instance=n1:9100, job=node, switch=sw1}" at 04:22:57 (back to normal)
seed: 941103
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n6, team: db, env: prod, place: sw1}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 02:00:00-03:36:00, receivers: [shop-chat, shop-oncall], steps: [{to: [shop-chat], after: 780, every: 780}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:36:00-13:36:00, receivers: [noc], steps: [{to: [noc], after: 1380, every: 1380}], groupWait: 30, delay: 180, groupBy: "", unless: []}
  windows: []
  handover: 1560
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Backlog: {span: 03:20:05-04:22:57, node: n1}
- Outage: {span: 03:31:18-03:38:40, nodes: [n1, n3, n6]}
