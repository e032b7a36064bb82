# a call is repeated: shop-lead-phone gets "fired nodes_unreachable tocsin" at 03:49:09 (reminder: still not acknowledged)
seed: 1399137
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: web, env: prod, place: sw3}
  - {name: n6, team: shop, env: prod, place: sw4}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 480}, {to: [shop-lead], after: 1260}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 600}, {to: [web-lead], after: 1140, every: 840}], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 5340
events:
- ContactMethod: {span: 03:00:00, receiver: web-a-phone, every: 660}
- LateClock: {span: 03:00:00, millis: 633}
- Outage: {span: 03:27:34-04:08:03, nodes: [n6, n1]}
- Takeover: {span: 03:41:52-04:06:52, rota: web-oncall, person: manager}
