# somebody off the route is called: manager-phone gets "fired node_failure n2" at 03:35:13 (reminder: still not acknowledged)
seed: 1415520
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw1, appTeam: web}
  quorum: []
  rows: []
  windows: []
  handover: 4620
events:
- ContactMethod: {span: 03:00:00, receiver: manager-phone, every: 360}
- Outage: {span: 03:07:38-03:50:03, nodes: [n2]}
- Edit: {span: 03:19:30, rows: [{labels: [{label: team, values: [web]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], hours: 03:30:00-04:18:00, receivers: [shop-chat], steps: [{to: [shop-oncall], after: 180}], groupWait: 120, groupBy: "", unless: [], zone: Asia/Kathmandu}]}
