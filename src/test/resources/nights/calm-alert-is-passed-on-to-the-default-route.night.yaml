# an alert escalates while its readings are normal: pagerduty gets "escalated QueueBlocked n5{team=shop}" at 04:05:17 (shop-pager asks for the next person; to web-lead)
seed: 1334213
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n5, team: web, env: test, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager, shop-oncall], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 4800
events:
- DeadMethod: {span: 03:00:00-04:13:00, receiver: shop-a-phone}
- DeadMethod: {span: 03:00:00-04:19:00, receiver: shop-b-phone}
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:47:57-03:48:04, name: QueueBlocked, node: n5, labels: {instance: n5:9045, job: service-9045, severity: critical, team: shop}}
- Firing: {span: 03:49:32-03:49:39, name: QueueBlocked, node: n5, labels: {instance: n5:9045, job: service-9045, severity: critical, team: shop}}
- Firing: {span: 03:51:07-03:51:14, name: QueueBlocked, node: n5, labels: {instance: n5:9045, job: service-9045, severity: critical, team: shop}}
- Firing: {span: 03:52:42-03:52:49, name: QueueBlocked, node: n5, labels: {instance: n5:9045, job: service-9045, severity: critical, team: shop}}
- Answer: {span: 03:55:25, choice: 802}
- Chosen: {span: 03:55:25, receiver: shop-pager, alert: "QueueBlocked n5{team=shop}"}
- HandBack: {span: 04:05:17, kind: PASS_ON, choice: 548, lasts: 60}
