# somebody off the route is called: ops-a/call gets "fired node_failure n1" at 04:12 (reminder: still not acknowledged)
seed: 1372790
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2, appTeam: web}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [noc, shop-oncall], steps: [{to: [noc], after: 1440, every: 1440}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:43:00-04:07:00, receivers: [web-chat, web-lead], groupWait: 30, groupBy: "", unless: [], zone: America/Halifax}
  - {labels: [{label: team, values: [web]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3060
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a/call, every: 420, onlyCritical: true}
- Outage: {span: 03:41:36-04:19:57, nodes: [n1]}
