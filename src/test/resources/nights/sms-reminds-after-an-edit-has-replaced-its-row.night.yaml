# a call is not due: web-lead/sms gets "fired node_failure n6" at 03:58 (reminder: still not acknowledged)
seed: 1376740
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n6, team: web, env: test, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:28:00-09:40:00, receivers: [web-chat, web-oncall], steps: [{to: [web-oncall], after: 360}, {to: [web-lead], after: 1200, every: 1140}], groupBy: "", unless: [], zone: America/St_Johns}
  windows: []
  handover: 2100
events:
- ContactMethod: {span: 03:00:00, receiver: web-lead/sms, every: 600}
- Outage: {span: 03:21:14-04:02:51, nodes: [n6]}
- Edit: {span: 03:53:18, rows: [{labels: [{label: team, values: [web]}], hours: 03:49:00-04:28:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 480}, {to: [web-lead], after: 1140, every: 1020}], groupWait: 30, groupBy: "", unless: [], zone: America/Los_Angeles}]}
