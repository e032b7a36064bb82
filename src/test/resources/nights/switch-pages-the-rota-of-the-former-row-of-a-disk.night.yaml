# a call is not due: web-b-phone gets "fired nodes_unreachable switch sw2" at 03:24:11 (switch sw2 may be down: n1 and n4 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1403591
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n4, team: web, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:22:00-04:09:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 540}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 300}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 1260
events:
- FullDisk: {span: 03:06:18-03:39:08, node: n4, criticalFrom: 378}
- Outage: {span: 03:23:36-03:45:02, nodes: [n1, n4]}
