# a warning reaches a method for critical alerts: manager-phone gets "fired MailIsLate n4{team=web}" at 03:42:46 (QueueBlocked n2{instance=n2:9034, job=service-9034, severity=critical, team=shop} has not fired so far)
seed: 1386583
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:36:00-09:40:00, receivers: [web-chat, web-oncall], steps: [], groupWait: 30, delay: 300, groupBy: "", unless: []}
  windows: []
  handover: 3480
events:
- ContactMethod: {span: 03:00:00, receiver: manager-phone, every: 540, onlyCritical: true}
- RuleException: {span: 03:00:00, type: QueueBlocked, hold: 300}
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:06:40-03:13:19, name: MailIsLate, node: n4, labels: {instance: n4:9037, job: service-9037, severity: critical, team: web}}
- Firing: {span: 03:24:28-03:31:07, name: MailIsLate, node: n4, labels: {instance: n4:9037, job: service-9037, severity: critical, team: web}}
- Firing: {span: 03:41:54-03:48:36, name: QueueBlocked, node: n2, labels: {instance: n2:9034, job: service-9034, severity: critical, team: shop}}
- Firing: {span: 03:42:16-03:48:55, name: MailIsLate, node: n4, labels: {instance: n4:9037, job: service-9037, severity: critical, team: web}}
