# somebody off the route is called: ops-b-phone gets "ack_expired MailIsLate n4{team=shop}" at 03:37:17 (acknowledgement withdrawn by ops-b)
seed: 1306063
installation:
  teams: [db, shop]
  nodes:
  - {name: n3, team: shop, env: test, place: sw1}
  - {name: n4, team: shop, env: prod, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 780
events:
- RuleException: {span: 03:00:00, type: QueueBlocked, hold: 1200}
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:20:05-03:24:08, name: MailIsLate, node: n4, labels: {instance: n4:9022, job: service-9022, severity: critical, team: shop}}
- Firing: {span: 03:21:39-03:49:39, name: QueueBlocked, node: n3, labels: {instance: n3:9020, job: service-9020, severity: critical, team: db}}
- Firing: {span: 03:25:10-03:29:12, name: MailIsLate, node: n4, labels: {instance: n4:9022, job: service-9022, severity: critical, team: shop}}
- Edit: {span: 03:30:12, rows: [{labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}]}
- Firing: {span: 03:35:20-03:39:22, name: MailIsLate, node: n4, labels: {instance: n4:9022, job: service-9022, severity: critical, team: shop}}
- Answer: {span: 03:37:16, choice: 78}
- Chosen: {span: 03:37:16, receiver: ops-b-phone, alert: "MailIsLate n4{team=shop}"}
- HandBack: {span: 03:37:17, kind: WITHDRAW, choice: 282, lasts: 60}
