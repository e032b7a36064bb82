# The manager acknowledges a lost quorum that a row has taken over, two levels ahead of an affected team.
seed: 37502
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: test, place: sw2}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw1}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:07:00-09:40:00, receivers: [db-chat], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-chat], after: 720, every: 720}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [noc], steps: [{to: [noc], after: 3420, every: 3420}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 3360
events:
- Outage: {span: 03:03:39-03:24:13, nodes: [n1, n2, n4], prometheus: true}
- Answer: {span: 03:09:08, choice: 574}
- Chosen: {span: 03:09:08, receiver: manager-phone, alert: "quorum_lost default"}
- Restart: {span: 03:09:41}
- Silence: {span: 03:47:46-04:25:15, matchers: [{label: instance, values: [n2:9100]}]}
