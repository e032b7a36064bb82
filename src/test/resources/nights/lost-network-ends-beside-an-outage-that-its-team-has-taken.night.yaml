# resolved is the last word: n7 is dead, and shop-pager does not know from 03:59:49 to 04:01:19
seed: 1405917
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw6}
  - {name: n3, team: shop, env: prod, place: sw5}
  - {name: n4, team: shop, env: test, place: sw5}
  - {name: n5, team: db, env: test, place: sw6}
  - {name: n6, team: web, env: prod, place: sw4}
  - {name: n7, team: shop, env: prod, place: sw2}
  - {name: n8, team: shop, env: prod, place: sw3}
  - {name: n9, team: web, env: prod, place: sw3}
  - {name: n10, team: db, env: prod, place: sw3}
  - {name: n11, team: db, env: prod, place: sw3}
  - {name: n12, team: web, env: prod, place: sw4}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:51:00-27:43:00, receivers: [shop-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 03:51:00-27:43:00, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 420}, {to: [shop-lead], after: 1260, every: 960}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 840
events:
- Outage: {span: 03:32:02-04:12:32, nodes: [n10]}
- Outage: {span: 03:32:02-04:12:01, nodes: [n6, n7, n2, n8, n12]}
- Press: {span: 03:35:21, choice: 867, late: 142}
- Chosen: {span: 03:35:21, receiver: shop-chat, alert: "nodes_down n10 and others"}
- Edit: {span: 03:38:44, rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 600}, {to: [shop-lead], after: 1020}], groupWait: 30, groupBy: "", unless: []}]}
- Outage: {span: 03:40:19-03:59:19, nodes: [n4]}
