# A dead server gets another team after its default escalation has called the manager, who then acknowledges it.
seed: 1307543
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], severity: critical, receivers: [web-oncall], steps: [{to: [web-oncall], after: 540}], groupBy: "", unless: []}
  windows: []
  handover: 1200
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Outage: {span: 03:07:21-03:41:47, nodes: [n3]}
- Firing: {span: 03:13:04-03:48:47, name: AppServerDown, node: n3, labels: {instance: n3:8004, job: service-8004, severity: critical, team: shop}}
- Firing: {span: 03:24:18-03:25:09, name: CrashLoop, labels: {job: service-8000, severity: critical, team: shop}}
- Answer: {span: 03:24:19, choice: 303}
- Relabel: {span: 03:23:00, node: n3, team: web}
- Chosen: {span: 03:24:19, receiver: manager-phone, alert: "node_failure n3"}
