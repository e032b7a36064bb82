# a call is not due: shop-a-phone gets "fired postgresql_down n2/pg_up{env=prod, instance=n2:9100, job=node, switch=sw2}" at 03:36:42 (reminder: still not acknowledged)
seed: 1358444
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], hours: 03:35:00-04:08:00, receivers: [shop-chat, shop-lead], steps: [{to: [shop-oncall], after: 480}, {to: [shop-oncall, shop-lead], after: 1260, every: 1200}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 420}, {to: [shop-lead], after: 1260}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3300
events:
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone, every: 240}
- LayerFault: {span: 03:17:12-03:38:44, node: n2, layer: DATABASE}
