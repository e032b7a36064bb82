# a call is repeated: db-lead-call gets "fired disk_usage n1/prod,n1:9100,node,/data,sw1" at 03:50 (reminder: still not acknowledged)
seed: 1416355
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: team, values: [web]}], hours: 03:35:00-03:45:00, receivers: [web-chat, web-oncall], steps: [], groupWait: 30, delay: 120, groupBy: none, unless: []}
  windows: []
  handover: 3600
events:
- ContactMethod: {span: 03:00:00, receiver: db-lead-call, after: 60, every: 420}
- ContactMethod: {span: 03:00:00, receiver: web-a-call, every: 300, onlyCritical: true}
- Firing: {span: 03:12:15-03:42:26, name: AppServerDown, node: n6, labels: {instance: n6:8000, job: service-8000, severity: critical, team: db}}
- Outage: {span: 03:24:00-03:51:01, nodes: [n6]}
- FullDisk: {span: 03:24:00-03:51:01, node: n1, criticalFrom: 2211}
- Firing: {span: 03:28:45-03:58:01, name: AppServerDown, node: n6, labels: {instance: n6:8002, job: service-8002, severity: critical, team: web}}
- Edit: {span: 03:35:11, rows: [{labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager, db-lead], steps: [{to: [db-oncall], after: 480}, {to: [db-lead], after: 720, every: 600}], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], hours: 03:50:00-04:38:00, receivers: [shop-chat, shop-oncall], steps: [], groupWait: 30, delay: 300, groupBy: switch, unless: []}, {labels: [{label: team, values: [web]}], receivers: [web-chat, web-lead], steps: [{to: [web-oncall], after: 540}, {to: [web-lead], after: 900}], groupWait: 30, delay: 240, groupBy: none, unless: []}]}
