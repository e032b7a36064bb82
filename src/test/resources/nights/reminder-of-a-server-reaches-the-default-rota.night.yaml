# somebody off the route is called: ops-b-phone gets "fired node_failure n4" at 03:59:30 (reminder: still not acknowledged)
seed: 1347322
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: test, place: sw1}
  - {name: n2, team: db, env: prod, place: sw2}
  - {name: n3, team: db, env: prod, place: sw9, appTeam: shop}
  - {name: n4, team: db, env: prod, place: sw4}
  - {name: n5, team: db, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw8}
  - {name: n7, team: shop, env: prod, place: sw3}
  - {name: n8, team: db, env: test, place: sw6}
  - {name: n9, team: db, env: prod, place: sw9, appTeam: db}
  - {name: n10, team: db, env: prod, place: sw1}
  - {name: n11, team: shop, env: prod, place: sw5}
  - {name: n12, team: db, env: prod, place: sw3}
  - {name: n13, team: shop, env: prod, place: sw3}
  - {name: n14, team: shop, env: test, place: sw7}
  - {name: n15, team: shop, env: prod, place: sw5}
  - {name: site4, team: shop, env: prod, place: nowhere}
  - {name: site3, team: shop, env: prod, place: nowhere}
  - {name: site2, team: shop, env: prod, place: nowhere}
  - {name: site1, team: db, env: prod, place: nowhere}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [], groupWait: 30, continues: true, delay: 300, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 1440
events:
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone, every: 600}
- ContactMethod: {span: 03:00:00, receiver: ops-a-call, after: 360, every: 720}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone, every: 600}
- ContactMethod: {span: 03:00:00, receiver: manager-phone, every: 480}
- ContactMethod: {span: 03:00:00, receiver: manager-call, after: 60}
- ContactMethod: {span: 03:00:00, receiver: manager-ownpager, onlyCritical: true}
- Outage: {span: 03:33:36-03:37:17, nodes: [n10], prometheus: true}
- Outage: {span: 03:35:03-03:36:42, nodes: [n14, n13, n4, n2, n1, n12]}
- Outage: {span: 03:38:21-03:39:30, nodes: [n14, n13, n4, n2, n1, n12]}
- Outage: {span: 03:40:24-03:41:52, nodes: [n14, n13, n4, n2, n1, n12]}
- Outage: {span: 03:43:22-03:44:45, nodes: [n14, n13, n4, n2, n1, n12]}
- Outage: {span: 03:46:13-04:22:28, nodes: [n14, n13, n4, n2, n1, n12]}
- Outage: {span: 03:47:14-03:48:45, nodes: [site4, site3, site2, site1]}
- Restart: {span: 03:47:51}
- Edit: {span: 03:49:23, rows: [{labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-chat], after: 300, every: 300}], groupWait: 120, continues: true, groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], receivers: [noc, db-oncall], steps: [{to: [noc], after: 3480, every: 3480}], groupWait: 30, groupBy: switch, unless: []}, {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], steps: [], groupWait: 30, continues: true, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [], groupWait: 120, groupBy: none, unless: []}]}
- Firing: {span: 04:02:59-04:22:58, name: QueueStuck, node: n1, labels: {instance: n1:8036, job: service-8036, severity: critical, team: shop}}
