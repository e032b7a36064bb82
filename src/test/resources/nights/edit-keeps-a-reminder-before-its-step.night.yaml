# a call is not due: web-a/push gets "fired AppServerDown default{team=web}" at 03:35:29 (reminder: still not acknowledged)
seed: 1358580
installation:
  teams: [db, shop, web]
  nodes: []
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall, web-lead], steps: [{to: [web-oncall], after: 240}, {to: [web-oncall, web-lead], after: 1140, every: 900}], groupWait: 120, groupBy: switch, unless: []}
  windows: []
  handover: 3660
events:
- ContactMethod: {span: 03:00:00, receiver: web-a/push, every: 720}
- Firing: {span: 03:19:29-03:45:08, name: AppServerDown, labels: {job: service-8001, severity: critical, team: web}}
- Edit: {span: 03:31:36, rows: [{labels: [{label: team, values: [web]}], hours: 03:35:00-09:40:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 300}, {to: [web-lead], after: 1200}], groupWait: 30, groupBy: "", unless: [], zone: America/St_Johns}, {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 240}, {to: [web-oncall, web-lead], after: 1140, every: 900}], groupWait: 120, groupBy: "", unless: []}]}
