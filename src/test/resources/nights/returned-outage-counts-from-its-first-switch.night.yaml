# a call is not due: manager-phone gets "escalated nodes_down n11 and others" at 04:04:22 (No acknowledgment after 18 minutes; to manager, oncall (ops-a))
seed: 1365968
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: shop, env: prod, place: sw2}
  - {name: n7, team: shop, env: prod, place: sw7}
  - {name: n11, team: db, env: prod, place: sw6}
  - {name: n13, team: db, env: prod, place: sw5}
  - {name: n14, team: db, env: prod, place: sw6}
  - {name: n15, team: db, env: prod, place: sw4}
  - {name: n16, team: shop, env: prod, place: sw6}
  - {name: n17, team: db, env: prod, place: sw1}
  - {name: n18, team: shop, env: prod, place: sw2}
  - {name: n19, team: db, env: prod, place: sw4}
  - {name: n20, team: shop, env: prod, place: sw8}
  - {name: n21, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:38:00-09:40:00, receivers: [shop-chat], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [{to: [oncall], after: 180}, {to: [oncall, manager], after: 1080}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4440
events:
- Outage: {span: 03:46:02-03:47:52, nodes: [n7, n21, n14, n11, n5]}
- Press: {span: 03:47:32, choice: 664, late: 59}
- Chosen: {span: 03:47:32, receiver: noc, alert: "nodes_unreachable switch sw6"}
- Outage: {span: 03:49:23-04:10:41, nodes: [n16, n7, n21, n14, n11, n5]}
- Edit: {span: 03:51:55, rows: [{labels: [{label: team, values: [db]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], receivers: [], steps: [], groupBy: "", unless: []}, {labels: [], receivers: [noc], steps: [{to: [oncall], after: 180}, {to: [oncall, manager], after: 1080}], groupWait: 30, groupBy: "", unless: []}]}
