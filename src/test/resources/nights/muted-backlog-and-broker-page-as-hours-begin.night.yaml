# a consequence is notified too early: db-a-phone gets "routed backlog n1/backlog_bytes{env=prod, instance=n1:9100, job=node, switch=sw2}" at 03:41 (the rules now route the alert to this receiver)
seed: 1420233
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw2}
  - {name: n2, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:41:00-03:53:00, receivers: [db-chat, db-oncall], steps: [{to: [db-oncall], after: 540}], groupWait: 30, groupBy: switch, unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [], steps: [], groupBy: "", unless: []}
  windows: []
  handover: 3600
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:16:38-03:20:38, name: BrokerBusy, node: n2, labels: {instance: n2:9038, job: service-9038, severity: critical, team: db}}
- Backlog: {span: 03:16:56-03:21:07, node: n1}
- Firing: {span: 03:21:38-03:25:38, name: BrokerBusy, node: n2, labels: {instance: n2:9038, job: service-9038, severity: critical, team: db}}
- Backlog: {span: 03:21:56-03:26:07, node: n1}
- Firing: {span: 03:26:38-03:30:38, name: BrokerBusy, node: n2, labels: {instance: n2:9038, job: service-9038, severity: critical, team: db}}
- Backlog: {span: 03:26:56-03:31:07, node: n1}
- Firing: {span: 03:31:38-03:35:38, name: BrokerBusy, node: n2, labels: {instance: n2:9038, job: service-9038, severity: critical, team: db}}
- Backlog: {span: 03:31:56-03:36:07, node: n1}
- Firing: {span: 03:36:38-03:55:38, name: BrokerBusy, node: n2, labels: {instance: n2:9038, job: service-9038, severity: critical, team: db}}
- Backlog: {span: 03:36:56-03:56:07, node: n1}
