# an acknowledged alert escalates: ops-a-phone gets "escalated nodes_down n10 and others" at 03:37:16 (No acknowledgment after 5 minutes; to oncall (ops-a))
seed: 1349894
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n6, team: db, env: prod, place: sw3}
  - {name: n7, team: db, env: prod, place: sw6}
  - {name: n10, team: web, env: prod, place: sw5}
  - {name: n13, team: web, env: prod, place: sw2}
  - {name: n20, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [noc], steps: [{to: [noc], after: 3360, every: 3360}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:26:00-04:06:00, receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [], receivers: [noc], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4620
events:
- LostExporter: {span: 03:26:42-03:54:17, node: n10}
- LostExporter: {span: 03:26:42-03:54:17, node: n7}
- LostExporter: {span: 03:26:42-03:54:17, node: n13}
- LostExporter: {span: 03:26:42-03:54:17, node: n20}
- LostExporter: {span: 03:26:42-03:54:17, node: n6}
- Press: {span: 03:35:42, silences: true, choice: 430}
- Chosen: {span: 03:35:42, receiver: web-chat, alert: "nodes_down n10 and others"}
