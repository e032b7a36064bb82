# a call is repeated: ops-a-phone gets "escalated nodes_down n1 and others" at 03:32:35 (No acknowledgment after 30 minutes (the problem comes and goes); to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1332362
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n23, team: db, env: prod, place: sw4}
  - {name: n2, team: web, env: prod, place: sw4}
  - {name: n4, team: web, env: prod, place: sw7}
  - {name: n26, team: db, env: prod, place: sw10}
  - {name: n17, team: db, env: prod, place: sw5}
  - {name: n1, team: db, env: prod, place: sw10}
  - {name: n21, team: web, env: prod, place: sw4}
  - {name: n9, team: shop, env: prod, place: sw6}
  - {name: n32, team: web, env: prod, place: sw6}
  - {name: n20, team: web, env: prod, place: sw7}
  - {name: n12, team: db, env: prod, place: sw6}
  - {name: n30, team: shop, env: prod, place: sw6}
  - {name: n7, team: shop, env: prod, place: sw8}
  - {name: n3, team: shop, env: prod, place: sw2}
  - {name: n13, team: db, env: prod, place: sw2}
  - {name: n6, team: web, env: prod, place: sw9}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:48:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 480}, {to: [db-lead], after: 1080, every: 600}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 240}, {to: [web-lead], after: 900, every: 960}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 600}, {to: [manager], after: 1200, every: 840}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 960
events:
- Outage: {span: 03:02:00-03:03:23, nodes: [n23, n2, n4, n26, n17, n1, n21]}
- Outage: {span: 03:04:24-03:06:09, nodes: [n23, n2, n4, n26, n17, n1, n21]}
- Outage: {span: 03:07:28-03:09:14, nodes: [n23, n2, n4, n26, n17, n1, n21]}
- Outage: {span: 03:10:45-03:12:28, nodes: [n23, n2, n4, n26, n17, n1, n21]}
- Outage: {span: 03:22:39-03:33:39, nodes: [n23, n2, n4, n26, n17, n1, n21]}
- Outage: {span: 03:23:30-03:34:30, nodes: [n9]}
