# Hours bring a follower to PagerDuty after more than five minutes. It gets its incident at once.
seed: 15
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  - {name: n2, team: web, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: web, env: test, place: sw1}
  - {name: n5, team: shop, env: prod, place: sw2}
  - {name: n6, team: web, env: prod, place: sw2}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:39:00-03:53:00, receivers: [db-chat], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], hours: 03:11:00-03:51:00, receivers: [web-chat], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [web]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 3540
events:
- DependsOn: {span: 03:00:00, node: n1, upstream: [n5, n5]}
- DependsOn: {span: 03:00:00, node: n2, upstream: [n4]}
- DependsOn: {span: 03:00:00, node: n3, upstream: [n4, n5]}
- DependsOn: {span: 03:00:00, node: n6, upstream: [n4, n3]}
- Firing: {span: 03:11:29-03:16:07, name: HighErrorRate, node: n1, labels: {instance: n1:8000, job: service-8000, severity: critical, team: db}}
- Silence: {span: 03:27:45-03:29:37, matchers: [{label: alertname, values: [InstanceDown]}]}
- Takeover: {span: 03:28:01-04:03:53, rota: shop-oncall, person: shop-a}
- LayerFault: {span: 03:38:51-04:02:31, node: n3, layer: PROBE}
- Silence: {span: 03:39:09-04:16:28, matchers: [{label: alertname, values: [AppServerDown]}]}
- LayerFault: {span: 03:39:44-04:11:28, node: n3, layer: PROXY}
- LayerFault: {span: 03:40:06-04:02:29, node: n6, layer: PROBE}
- LayerFault: {span: 03:45:14-04:02:45, node: n5, layer: PROXY}
