# a consequence is notified too early: db-a-phone gets "fired postgresql_down n32/pg_up{env=prod, instance=n32:9100, job=node, switch=sw3}" at 03:18:21 (PostgreSQL is down, or refuses its exporter)
seed: 1304317
installation:
  teams: [db, shop]
  nodes:
  - {name: n32, team: db, env: prod, place: sw3}
  - {name: n13, team: shop, env: prod, place: sw1}
  - {name: n21, team: shop, env: prod, place: sw4}
  - {name: n6, team: db, env: prod, place: sw2}
  - {name: n8, team: db, env: prod, place: sw6}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager, db-oncall], steps: [{to: [db-oncall], after: 540}, {to: [db-lead], after: 1080, every: 1020}], groupWait: 30, delay: 300, groupBy: switch, unless: []}
  windows: []
  handover: 1980
events:
- Outage: {span: 03:06:00-03:07:20, nodes: [n32, n13, n21, n6, n8]}
- Outage: {span: 03:08:23-03:09:56, nodes: [n32, n13, n21, n6, n8]}
- Outage: {span: 03:10:54-03:12:51, nodes: [n32, n13, n21, n6, n8]}
- LayerFault: {span: 03:11:30-03:37:38, node: n32, layer: DATABASE}
- Outage: {span: 03:14:12-03:16:05, nodes: [n32, n13, n21, n6, n8]}
- Outage: {span: 03:17:30-03:18:44, nodes: [n32, n13, n21, n6, n8]}
