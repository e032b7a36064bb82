# a call is repeated: shop-b-phone gets "fired backlog n4/backlog_bytes{env=prod, instance=n4:9100, job=node, switch=sw2}" at 04:00:20 (reminder: still not acknowledged)
seed: 1337353
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: test, place: sw1}
  - {name: n2, team: shop, env: test, place: sw3}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw2}
  - {name: n5, team: shop, env: prod, place: sw2}
  - {name: n6, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 02:00:00-03:24:00, receivers: [db-chat, db-oncall], steps: [{to: [db-chat], after: 360, every: 360}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:24:00-13:24:00, receivers: [noc, db-lead], steps: [{to: [noc], after: 2760, every: 2760}], groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager, shop-oncall], steps: [], groupBy: "", unless: []}
  windows: []
  handover: 1140
events:
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 240, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone, every: 660}
- ContactMethod: {span: 03:00:00, receiver: ops-b-call, after: 120, every: 720, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: ops-b-ownpager, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: manager-phone, every: 720}
- SteadyScrapes: {span: 03:00:00, every: 30}
- FullDisk: {span: 03:17:45-03:19:51, node: n4, criticalFrom: 1065}
- Backlog: {span: 03:29:03-04:16:18, node: n4}
- Outage: {span: 03:29:38-03:31:18, nodes: [n4]}
- Outage: {span: 03:32:08-03:33:48, nodes: [n4]}
- Outage: {span: 03:34:38-03:36:18, nodes: [n4]}
- Outage: {span: 03:37:08-03:38:48, nodes: [n4]}
- Outage: {span: 03:39:38-03:41:18, nodes: [n4]}
- Outage: {span: 03:42:08-03:43:48, nodes: [n4]}
- Outage: {span: 03:44:38-03:46:18, nodes: [n4]}
- Outage: {span: 03:47:08-03:48:48, nodes: [n4]}
- Outage: {span: 03:49:38-03:51:18, nodes: [n4]}
- Outage: {span: 03:52:08-03:53:48, nodes: [n4]}
- Outage: {span: 03:54:38-03:56:18, nodes: [n4]}
- Outage: {span: 03:57:08-03:58:48, nodes: [n4]}
- Restart: {span: 03:58:57}
- Outage: {span: 03:59:38-04:01:18, nodes: [n4]}
