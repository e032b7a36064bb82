# somebody off the route is informed: web-chat gets "resolved backlog n3/backlog_bytes{env=prod, instance=n3:9100, job=node, switch=sw2}" at 03:31:27 (back to normal)
seed: 1395053
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw2}
  - {name: n2, team: shop, env: test, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw2}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [web]}], hours: 02:00:00-03:42:00, receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3720
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Backlog: {span: 03:22:38-03:31:27, node: n3}
- Outage: {span: 03:24:39-03:25:24, nodes: [n1, n2, n3]}
