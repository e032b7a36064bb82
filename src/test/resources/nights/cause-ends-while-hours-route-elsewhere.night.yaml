# A cause ends while hours send its consequence to another team, which acknowledges it. The former receivers read only of the end, also when those hours are over.
seed: 812182
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:19:00-03:35:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 420}, {to: [web-oncall, web-lead], after: 960, every: 1140}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1440
events:
- LayerFault: {span: 03:16:47-03:41:35, node: n1, layer: DATABASE}
- Outage: {span: 03:17:05-03:18:48, nodes: [n1]}
- Press: {span: 03:21:49, choice: 151}
- Chosen: {span: 03:21:49, receiver: slack, alert: "postgresql_down n1/pg_up{env=prod, instance=n1:9100, job=node, switch=sw3}"}
