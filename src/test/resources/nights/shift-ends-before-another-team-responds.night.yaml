# a response covers what was not shown: n6 is dead, and web-oncall does not know from 03:05 to 03:06:30
seed: 1321252
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n5, team: shop, env: prod, place: sw1}
  - {name: n6, team: web, env: prod, place: sw1}
  - {name: n7, team: web, env: prod, place: sw1, appTeam: shop}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager, shop-lead], steps: [{to: [shop-oncall], after: 480}, {to: [shop-lead], after: 1440}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-oncall], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-pager, web-oncall], steps: [{to: [web-oncall], after: 480}, {to: [web-oncall, web-lead], after: 1500}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3960
events:
- Outage: {span: 03:02:33-03:41:01, nodes: [n5, n6, n7]}
- Takeover: {span: 03:03:43-03:22:43, rota: web-oncall, person: manager}
- Answer: {span: 03:05:00, choice: 156, lasts: 240}
- Chosen: {span: 03:05:00, receiver: shop-lead-phone, alert: "nodes_unreachable tocsin"}
