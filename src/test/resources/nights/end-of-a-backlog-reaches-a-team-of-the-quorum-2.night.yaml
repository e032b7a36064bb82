# somebody off the route is informed: shop-chat gets "resolved backlog n2/backlog_bytes{env=prod, instance=n2:9100, job=node, switch=sw3}" at 04:28:19 (back to normal)
seed: 1398453
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw3}
  - {name: n2, team: db, env: prod, place: sw3}
  - {name: n3, team: shop, env: prod, place: sw2}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [], groupWait: 30, continues: true, groupBy: none, unless: []}
  windows: []
  handover: 1620
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Backlog: {span: 03:30:11-04:28:19, node: n2}
- Outage: {span: 04:17:00-04:18:19, nodes: [n1, n2]}
