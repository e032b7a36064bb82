# a call is not due: ops-a-phone gets "fired nodes_down n10 and others" at 03:08:33 (7 of 14 servers went down at 03:07 UTC: n10, n15, n17 and 4 more (back after 1m3s, so its escalation goes on) (escalated at once: No acknowledgment after 5 minutes (the problem comes and goes); to oncall (ops-a)))
seed: 940638
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: web, env: prod, place: sw3}
  - {name: n5, team: db, env: prod, place: sw6}
  - {name: n7, team: shop, env: prod, place: sw7}
  - {name: n8, team: shop, env: prod, place: sw6}
  - {name: n9, team: web, env: prod, place: sw6}
  - {name: n10, team: web, env: prod, place: sw4}
  - {name: n11, team: db, env: prod, place: sw5}
  - {name: n12, team: shop, env: prod, place: sw8}
  - {name: n13, team: shop, env: prod, place: sw2}
  - {name: n14, team: web, env: prod, place: sw3, appTeam: db}
  - {name: n15, team: web, env: test, place: sw8}
  - {name: n16, team: db, env: prod, place: sw8}
  - {name: n17, team: shop, env: prod, place: sw2}
  - {name: n18, team: web, env: prod, place: sw7}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 300}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-pager], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4140
events:
- Outage: {span: 03:03:08-03:04:12, nodes: [n8, n10, n18, n5, n17, n3, n15]}
- Outage: {span: 03:05:53-03:07:00, nodes: [n8, n10, n18, n5, n17, n3, n15]}
- Answer: {span: 03:06:39, choice: 919}
- Chosen: {span: 03:06:39, receiver: slack, alert: "nodes_unreachable switch sw6"}
- Outage: {span: 03:07:58-03:09:23, nodes: [n8, n10, n18, n5, n17, n3, n15]}
