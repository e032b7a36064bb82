# a call is not due: manager-phone gets "escalated nodes_unreachable tocsin" at 03:26:41 (No acknowledgment after 15 minutes (the problem comes and goes); to oncall (ops-a), oncall/next (ops-b), manager)
seed: 1327478
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw4}
  - {name: n3, team: shop, env: prod, place: sw3, appTeam: shop}
  - {name: n4, team: db, env: prod, place: sw5}
  - {name: n5, team: shop, env: prod, place: sw1}
  - {name: n6, team: db, env: test, place: sw2}
  - {name: n7, team: shop, env: prod, place: sw5}
  - {name: n8, team: shop, env: prod, place: sw4}
  - {name: n9, team: db, env: prod, place: sw1}
  - {name: n10, team: shop, env: prod, place: sw6}
  - {name: n11, team: shop, env: prod, place: sw1}
  - {name: n12, team: db, env: prod, place: sw5}
  - {name: n13, team: db, env: test, place: sw2}
  - {name: n14, team: shop, env: prod, place: sw2}
  - {name: n15, team: shop, env: prod, place: sw5}
  - {name: site2, team: db, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:24:00-27:13:00, receivers: [db-chat], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], severity: critical, hours: 03:24:00-27:13:00, receivers: [db-oncall], steps: [{to: [db-oncall], after: 300}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:13:00-03:24:00, receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:24:00-27:13:00, receivers: [shop-chat], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, hours: 03:24:00-27:13:00, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 300}, {to: [shop-oncall, shop-lead], after: 780, every: 840}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3540
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n3, n3]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n3]}
- DependsOn: {span: 03:00:00, node: site2, upstream: [n1]}
- DependsOn: {span: 03:00:00, node: site1, upstream: [n1]}
- Outage: {span: 03:11:21-03:13:08, nodes: [n2, n8, n11, n14, n15]}
- Outage: {span: 03:11:56-03:41:14, nodes: [site2, site1, n1, n3]}
- Firing: {span: 03:11:57-03:41:11, name: AppServerDown, node: n10, labels: {instance: n10:8004, job: service-8004, severity: critical, team: shop}}
- Outage: {span: 03:14:18-03:16:07, nodes: [n2, n8, n11, n14, n15]}
- Outage: {span: 03:17:44-03:19:25, nodes: [n2, n8, n11, n14, n15]}
- Outage: {span: 03:20:52-04:00:11, nodes: [n2, n8, n11, n14, n15]}
