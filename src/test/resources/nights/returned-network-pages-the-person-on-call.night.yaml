# a call is not due: ops-a-phone gets "fired nodes_unreachable tocsin" at 03:44:03 (tocsin cannot reach 3 of 5 nodes, n2, n4 and n5: its network or theirs is down (back after 1m35s, so its escalation goes on) (escalated at once: No acknowledgment after 5 minutes (the problem comes and goes); to oncall (ops-a)))
seed: 1377792
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: shop, env: prod, place: sw3}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n5, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [noc], steps: [{to: [noc], after: 2580, every: 2580}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 5220
events:
- Outage: {span: 03:33:21-03:43:21, nodes: [n1]}
- Outage: {span: 03:36:55-04:04:39, nodes: [n5]}
- Outage: {span: 03:40:41-03:41:58, nodes: [n3]}
- Outage: {span: 03:43:43-04:26:22, nodes: [n2, n4]}
