# Somebody who was passed over can be reached again, and the shift ends while a call still waits.
seed: 18558
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: shop, env: prod, place: sw2}
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: web, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-chat], after: 540, every: 540}], groupWait: 30, continues: true, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [noc], steps: [{to: [noc], after: 1740, every: 1740}], groupWait: 120, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [web-chat, web-pager], steps: [{to: [web-oncall], after: 300}, {to: [web-lead], after: 1380, every: 960}], groupBy: "", unless: []}
  windows: []
  handover: 3120
events:
- LaterCall: {span: 03:00:00, person: db-a, after: 600}
- DeadMethod: {span: 03:00:00-03:24:00, receiver: db-a-phone}
- DeadMethod: {span: 03:00:00-04:32:00, receiver: db-a-call}
- LaterCall: {span: 03:00:00, person: db-b, after: 240}
- LaterCall: {span: 03:00:00, person: db-lead, after: 120}
- DeadMethod: {span: 03:00:00-03:22:00, receiver: db-lead-phone}
- LaterCall: {span: 03:00:00, person: shop-a, after: 300}
- LaterCall: {span: 03:00:00, person: shop-b, after: 540}
- DeadMethod: {span: 03:00:00-03:58:00, receiver: shop-lead-phone}
- LaterCall: {span: 03:00:00, person: web-a, after: 540}
- DeadMethod: {span: 03:00:00-03:23:00, receiver: web-a-phone}
- DeadMethod: {span: 03:00:00-03:44:00, receiver: web-a-call}
- LaterCall: {span: 03:00:00, person: web-b, after: 120}
- LaterCall: {span: 03:00:00, person: ops-a, after: 120}
- LaterCall: {span: 03:00:00, person: ops-b, after: 180}
- LaterCall: {span: 03:00:00, person: manager, after: 540}
- Firing: {span: 03:12:10-03:52:53, name: AppServerDown, node: n4, labels: {instance: n4:8000, job: service-8000, severity: critical, team: web}}
- Answer: {span: 03:20:26, choice: 667}
- Restart: {span: 03:20:26}
- Chosen: {span: 03:20:26, receiver: web-b-phone, alert: "AppServerDown n4{team=web}"}
- DeadMethod: {span: 03:22:21-04:24:21, receiver: db-b-phone}
- DeadMethod: {span: 03:22:21-04:22:21, receiver: db-b-call}
- LostExporter: {span: 03:23:50-03:32:59, node: n3, prometheus: true}
- Edit: {span: 03:30:18, rows: [{labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-chat], after: 540, every: 540}], groupWait: 30, continues: true, groupBy: "", unless: []}, {labels: [{label: team, values: [shop]}], receivers: [noc], steps: [{to: [noc], after: 1740, every: 1740}], groupWait: 120, groupBy: "", unless: []}, {labels: [{label: team, values: [web]}], receivers: [web-chat, web-pager], steps: [{to: [web-oncall], after: 300}, {to: [web-lead], after: 1380, every: 960}], groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], hours: 03:46:00-04:28:00, receivers: [db-chat], steps: [{to: [db-oncall], after: 480}, {to: [db-oncall, db-lead], after: 720, every: 600}], groupWait: 30, groupBy: "", unless: []}]}
- Outage: {span: 03:39:49-03:55:07, nodes: [n4]}
- Firing: {span: 03:40:57-04:02:07, name: HighErrorRate, node: n4, labels: {instance: n4:8003, job: service-8003, severity: critical, team: web}}
- DeadMethod: {span: 03:47:55-05:10:55, receiver: shop-a-phone}
- DeadMethod: {span: 03:47:55-04:27:55, receiver: shop-a-call}
- DeadMethod: {span: 03:55:18-05:20:18, receiver: manager-phone}
- DeadMethod: {span: 03:55:18-05:24:18, receiver: manager-call}
