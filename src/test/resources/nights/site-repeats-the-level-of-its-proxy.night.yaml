# a call is repeated: manager-phone gets "escalated component_unhealthy n11/site{depends_on=n9, env=prod, instance=n11:9100, job=node, switch=sw6}" at 03:54:56 (No acknowledgment after 30 minutes; to oncall (ops-b), oncall/next (ops-a), manager)
seed: 1111832
installation:
  teams: [db, shop]
  nodes:
  - {name: n11, team: db, env: prod, place: sw6}
  - {name: n9, team: db, env: prod, place: sw5}
  quorum: []
  rows: []
  windows: []
  handover: 3180
events:
- DependsOn: {span: 03:00:00, node: n11, upstream: [n9]}
- LayerFault: {span: 03:16:38-03:55:44, node: n11, layer: PROBE}
- LayerFault: {span: 03:17:30-03:45:08, node: n9, layer: PROXY}
- Outage: {span: 03:22:26-03:24:26, nodes: [n11, n9]}
- Outage: {span: 03:27:48-03:29:47, nodes: [n11, n9]}
