# a call is repeated: db-a/call gets "fired nodes_unreachable switch sw1" at 03:36:23 (switch sw1 may be down: n4 and n5 cannot be reached (you are notified because it causes alerts that are routed to you))
seed: 1381550
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n5, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:32:00-03:58:00, receivers: [db-chat, db-oncall], steps: [], groupWait: 30, delay: 300, groupBy: "", unless: [], zone: America/St_Johns}
  - {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: [[{label: env, values: [test]}]]}
  - {labels: [{label: team, values: [shop]}], hours: 03:42:00-27:40:00, receivers: [shop-chat, shop-pager, shop-oncall], steps: [{to: [shop-oncall], after: 480}, {to: [shop-lead], after: 780}], groupWait: 30, delay: 120, groupBy: "", unless: [[{label: alertname, values: [disk_usage, QueueStuck]}]]}
  windows: []
  handover: 4020
events:
- ContactMethod: {span: 03:00:00, receiver: db-a/call}
- FullDisk: {span: 03:23:59-03:33:45, node: n4, criticalFrom: 2239}
- Outage: {span: 03:30:48-03:49:35, nodes: [n4, n5]}
- Answer: {span: 03:33:23, choice: 185}
- Chosen: {span: 03:33:23, receiver: db-chat, alert: "nodes_unreachable switch sw1"}
