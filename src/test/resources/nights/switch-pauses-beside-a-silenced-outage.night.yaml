# a response covers what was not shown: nodes_unreachable switch sw2 stands, and slack does not know from 03:41:53 to 03:43:23
seed: 1322917
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n3, team: db, env: test, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: n5, team: db, env: prod, place: sw2, appTeam: shop}
  - {name: site4, team: db, env: prod, place: nowhere}
  - {name: site3, team: db, env: prod, place: nowhere}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 420}, {to: [shop-oncall, shop-lead], after: 900, every: 1080}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4020
events:
- Outage: {span: 03:28:34-03:46:04, nodes: [site4, site3, site2, site1]}
- Outage: {span: 03:28:54-03:45:54, nodes: [n1]}
- Press: {span: 03:32:43, silences: true, choice: 49}
- Chosen: {span: 03:32:43, receiver: slack, alert: "nodes_unreachable tocsin"}
- Outage: {span: 03:39:13-04:19:02, nodes: [n3, n4, n5]}
- Press: {span: 03:41:53, silences: true, choice: 719}
- Chosen: {span: 03:41:53, receiver: shop-a-phone, alert: "nodes_unreachable switch sw2"}
