# a call is repeated: web-b-phone gets "escalated nodes_unreachable switch sw2" at 03:56 (No acknowledgment after 4 minutes; to web-oncall (web-b))
seed: 1424915
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: db, env: test, place: sw1}
  - {name: n5, team: shop, env: prod, place: sw2, appTeam: web}
  - {name: n6, team: db, env: prod, place: sw2}
  - {name: n7, team: web, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 04:01:00-27:52:00, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 600}], groupWait: 120, groupBy: none, unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:30:00-09:40:00, receivers: [web-chat, web-oncall], steps: [{to: [web-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 1800
events:
- Outage: {span: 03:44:10-04:04:35, nodes: [n5, n6]}
- Answer: {span: 03:51:59, choice: 664, lasts: 445}
- Chosen: {span: 03:51:59, receiver: shop-b-phone, alert: "nodes_unreachable switch sw2"}
