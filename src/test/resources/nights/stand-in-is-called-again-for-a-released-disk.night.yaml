# a call is repeated: ops-b-phone gets "escalated disk_usage n9/prod,n9:9100,node,/data,sw4" at 04:07:54 (No acknowledgment after 15 minutes; to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1424637
installation:
  teams: [db, shop]
  nodes:
  - {name: n9, team: db, env: prod, place: sw4}
  quorum: []
  rows: []
  windows: []
  handover: 4740
events:
- DeadMethod: {span: 03:00:00-03:53:00, receiver: ops-a-phone}
- Outage: {span: 03:34:10-03:51:54, nodes: [n9]}
- FullDisk: {span: 03:38:32-04:08:04, node: n9, criticalFrom: 2312}
