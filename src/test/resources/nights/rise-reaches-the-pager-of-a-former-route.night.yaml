# somebody off the route is called: pagerduty gets "raised disk_usage n1/prod,n1:9100,node,/data,sw2" at 03:53:36 (from warning to critical)
seed: 1334766
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: shop, env: prod, place: sw2}
  quorum: []
  rows: []
  windows: []
  handover: 3120
events:
- FullDisk: {span: 03:34:50-04:17:11, node: n1, criticalFrom: 3156}
- Edit: {span: 03:53:36, rows: [{labels: [{label: team, values: [shop]}], hours: 03:42:00-09:40:00, receivers: [shop-chat], steps: [{to: [shop-chat], after: 900, every: 900}], groupWait: 30, continues: true, groupBy: "", unless: []}]}
