# a consequence is notified too early: shop-b-phone gets "fired backlog n3/backlog_bytes{env=prod, instance=n3:9100, job=node, switch=sw1}" at 03:28:56 (backlog_bytes at 20 MiB, limit 16 MiB (env=prod, switch=sw1))
seed: 1300373
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:18:00-09:40:00, receivers: [shop-chat, shop-oncall], groupWait: 30, delay: 180, groupBy: "", unless: []}
  windows: []
  handover: 420
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Outage: {span: 03:15:18-03:16:21, nodes: [n3]}
- Outage: {span: 03:18:37-03:19:32, nodes: [n3]}
- Outage: {span: 03:21:48-03:22:51, nodes: [n3]}
- Backlog: {span: 03:24:53-03:47:06, node: n3}
- Outage: {span: 03:24:58-03:25:56, nodes: [n3]}
- Outage: {span: 03:28:09-03:29:09, nodes: [n3]}
