# somebody off the route is called: db-lead-phone gets "ack_expired nodes_unreachable switch sw1" at 04:01:41 (acknowledgement by slack expired)
seed: 1433270
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-pager], steps: [{to: [shop-oncall], after: 600}], groupWait: 30, groupBy: "", unless: [[{label: team, values: [shop]}, {label: severity, values: [warning]}], [{label: alertname, values: [disk_usage, QueueStuck]}]]}
  windows: []
  handover: 4620
events:
- Firing: {span: 03:15:21-03:51:08, name: AppServerDown, node: n3, labels: {instance: n3:8000, job: service-8000, severity: critical, team: shop}}
- Answer: {span: 03:26:10, choice: 904}
- Chosen: {span: 03:26:10, receiver: shop-pager, alert: "AppServerDown n3{team=shop}"}
- HandBack: {span: 03:33:46, kind: PASS_ON, choice: 590, lasts: 180}
- Outage: {span: 03:42:14-04:13:14, nodes: [n3, n4]}
- Answer: {span: 03:48:00, choice: 506}
- Chosen: {span: 03:48:00, receiver: slack, alert: "nodes_unreachable switch sw1"}
- HandBack: {span: 03:57:41, kind: CHANGE_DURATION, choice: 538, lasts: 240}
