# somebody off the route is informed: shop-b-phone gets "resolved HighErrorRate n4{team=db}" at 03:56:52 (back to normal)
seed: 1101911
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: db, env: test, place: sw2}
  - {name: n2, team: db, env: prod, place: sw3}
  - {name: n3, team: shop, env: prod, place: sw3}
  - {name: n4, team: db, env: prod, place: sw3}
  quorum: [n1, n2, n3]
  rows:
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall], steps: [{to: [shop-oncall], after: 480}, {to: [shop-oncall, shop-lead], after: 1200}], groupBy: "", unless: []}
  windows: []
  handover: 300
events:
- Firing: {span: 03:16:50-03:56:52, name: HighErrorRate, node: n4, labels: {instance: n4:8003, job: service-8003, severity: critical, team: db}}
- Outage: {span: 03:45:35-03:47:02, nodes: [n2, n3, n4]}
- Answer: {span: 03:45:35, choice: 891}
- Chosen: {span: 03:45:35, receiver: slack, alert: "HighErrorRate n4{team=db}"}
