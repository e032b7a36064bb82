# a warning reaches a method for critical alerts: ops-a-call gets "fired backlog n1/backlog_bytes{env=prod, instance=n1:9100, job=node, switch=sw3}" at 03:34:48 (backlog_bytes at 20 MiB, limit 16 MiB (env=prod, switch=sw3) (back after 11m46s, so its escalation goes on))
seed: 1409743
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw3}
  quorum: []
  rows: []
  windows: []
  handover: 5220
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 360, every: 660, onlyCritical: true}
- SteadyScrapes: {span: 03:00:00, every: 30}
- Backlog: {span: 03:13:24-03:17:26, node: n1, leaves: true}
- Backlog: {span: 03:18:30-03:22:32, node: n1, leaves: true}
- Outage: {span: 03:19:30-03:20:33, nodes: [n1]}
- Edit: {span: 03:20:16, rows: [{labels: [], receivers: [noc], steps: [], groupWait: 30, delay: 180, groupBy: "", unless: []}]}
- Backlog: {span: 03:33:48-03:37:51, node: n1, leaves: true}
