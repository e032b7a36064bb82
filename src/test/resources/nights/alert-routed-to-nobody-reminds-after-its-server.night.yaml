# somebody off the route is called: ops-a-phone gets "fired backlog n1/backlog_bytes{env=prod, instance=n1:9100, job=node, switch=sw3}" at 03:52:35 (reminder: still not acknowledged)
seed: 1354753
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:35:00-03:47:00, receivers: [db-chat], groupWait: 30, groupBy: none, unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupBy: "", unless: []}
  windows: []
  handover: 3840
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 240}
- SteadyScrapes: {span: 03:00:00, every: 30}
- Backlog: {span: 03:26:13-04:02:05, node: n1, leaves: true}
- Outage: {span: 03:28:08-03:30:52, nodes: [n1]}
- Outage: {span: 03:45:20-03:48:05, nodes: [n1]}
