# A message names an alert of another group. Its button also acknowledges the leader of that group, which has paged the same people, but which that message has not named.
seed: 814007
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: web, env: test, place: sw2}
  - {name: n4, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [], groupWait: 120, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 480}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3600
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n3, n2]}
- DependsOn: {span: 03:00:00, node: n4, upstream: [n1]}
- LayerFault: {span: 03:09:56-03:26:52, node: n2, layer: PROXY}
- LayerFault: {span: 03:10:25-03:38:04, node: n1, layer: DISK}
- LayerFault: {span: 03:11:18-03:26:44, node: n4, layer: PROXY}
- Press: {span: 03:17:21, choice: 452}
- Chosen: {span: 03:17:21, receiver: shop-chat, alert: "disk_usage n1/n3\\,n2,prod,n1:9100,node,/srv,sw2"}
