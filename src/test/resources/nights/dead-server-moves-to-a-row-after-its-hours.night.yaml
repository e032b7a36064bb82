# A dead server leaves a row with steps for a team whose hours are over.
seed: 1
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n3, team: shop, env: prod, place: sw3}
  quorum: []
  rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-chat], steps: [{to: [shop-oncall], after: 240}], groupWait: 30, groupBy: "", unless: []},
    {labels: [{label: team, values: [db]}], receivers: [db-chat], steps: [{to: [db-oncall], after: 540}], hours: 02:00:00-03:15:00, groupWait: 30, groupBy: "", unless: []}]
  windows: []
  handover: 7000
events:
- Outage: {span: 03:03:00-03:50:00, nodes: [n3]}
- Relabel: {span: 03:17:00, node: n3, team: db}
