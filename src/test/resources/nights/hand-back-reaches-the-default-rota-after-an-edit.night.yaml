# somebody off the route is called: ops-b-phone gets "ack_expired node_failure n2" at 04:08:18 (acknowledgement withdrawn by slack)
seed: 1350741
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw2, appTeam: db}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 3660
events:
- Outage: {span: 03:44:41-03:45:33, nodes: [n2]}
- Relabel: {span: 03:46:59, node: n2, team: web}
- Outage: {span: 03:49:57-04:08:57, nodes: [n2]}
- Edit: {span: 03:55:42, rows: [{labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}, {labels: [{label: team, values: [web]}], receivers: [noc], steps: [{to: [noc], after: 2580, every: 2580}], groupWait: 30, groupBy: "", unless: []}]}
- Answer: {span: 03:58:14, choice: 633}
- Chosen: {span: 03:58:14, receiver: slack, alert: "node_failure n2"}
- HandBack: {span: 04:08:18, kind: WITHDRAW, choice: 477, lasts: 120}
