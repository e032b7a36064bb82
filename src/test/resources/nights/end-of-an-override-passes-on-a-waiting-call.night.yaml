# a call is not due: shop-b-phone gets "escalated HighErrorRate n5{team=shop}" at 04:03:52 (shop-b is on call now, in place of db-lead)
seed: 1348974
installation:
  teams: [db, shop]
  nodes:
  - {name: n5, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-lead], steps: [{to: [shop-chat], after: 600, every: 600}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [noc, shop-oncall], steps: [{to: [noc], after: 2520, every: 2520}], groupBy: "", unless: []}
  windows: []
  handover: 1320
events:
- ContactMethod: {span: 03:00:00, receiver: db-lead-call, after: 480}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 540}
- Firing: {span: 03:37:52-04:13:47, name: HighErrorRate, node: n5, labels: {instance: n5:8001, job: service-8001, severity: warning, team: shop}}
- Takeover: {span: 03:52:44-04:01:44, rota: shop-oncall, person: db-lead}
