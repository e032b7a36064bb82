# a call is repeated: manager-phone gets "escalated postgresql_down n20/pg_up{env=prod, instance=n20:9100, job=node, switch=sw2}" at 03:54:46 (No acknowledgment after 30 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1321284
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n24, team: db, env: prod, place: sw6}
  - {name: n32, team: db, env: prod, place: sw7}
  - {name: n12, team: db, env: prod, place: sw3}
  - {name: n20, team: db, env: prod, place: sw2}
  - {name: n28, team: db, env: prod, place: sw6}
  - {name: n18, team: db, env: prod, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 3780
events:
- LayerFault: {span: 03:19:29-03:49:29, node: n20, layer: DATABASE}
- LayerFault: {span: 03:19:35-03:44:45, node: n20, layer: DISK}
- Outage: {span: 03:22:22-03:24:16, nodes: [n24, n32, n12, n20, n28, n18]}
- Outage: {span: 03:25:07-03:26:21, nodes: [n24, n32, n12, n20, n28, n18]}
- Outage: {span: 03:28:07-03:29:53, nodes: [n24, n32, n12, n20, n28, n18]}
- Outage: {span: 03:31:30-03:33:21, nodes: [n24, n32, n12, n20, n28, n18]}
- Outage: {span: 03:34:52-03:41:52, nodes: [n24, n32, n12, n20, n28, n18]}
- Outage: {span: 03:44:58-03:54:58, nodes: [n24, n32, n12, n20, n28, n18]}
