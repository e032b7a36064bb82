# a call is not due: web-b-phone gets "fired node_failure n6" at 03:16:49 (reminder: still not acknowledged)
seed: 1422600
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n6, team: web, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:16:00-03:29:00, receivers: [web-chat], steps: [{to: [web-oncall], after: 360}, {to: [web-lead], after: 840, every: 840}], groupWait: 30, groupBy: switch, unless: [], zone: Asia/Kathmandu}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 180}], groupWait: 30, delay: 120, groupBy: "", unless: [[{label: team, values: [shop]}, {label: severity, values: [warning]}]]}
  windows: []
  handover: 660
events:
- ContactMethod: {span: 03:00:00, receiver: web-a/sms}
- ContactMethod: {span: 03:00:00, receiver: web-a/call, after: 180, every: 360}
- Outage: {span: 03:05:14-03:37:07, nodes: [n6]}
