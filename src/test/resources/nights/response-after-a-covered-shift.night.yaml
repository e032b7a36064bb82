# a response covers what was not shown: n4 is dead, and shop-oncall does not know from 03:40:12 to 03:41:42
seed: 1347040
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: shop, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-oncall], steps: [{to: [shop-oncall], after: 360}, {to: [shop-lead], after: 780, every: 1140}], groupWait: 30, groupBy: "", unless: [[{label: alertname, values: [disk_usage, QueueStuck]}], [{label: alertname, values: [disk_usage, QueueStuck]}], [{label: team, values: [db]}, {label: severity, values: [warning]}]]}
  windows: []
  handover: 5280
events:
- ContactMethod: {span: 03:00:00, receiver: manager-ownpager}
- Takeover: {span: 03:22:51-03:38:51, rota: shop-oncall, person: manager}
- FullDisk: {span: 03:30:33-03:47:11, node: n4, criticalFrom: 1833}
- Outage: {span: 03:32:26-03:59:33, nodes: [n4], prometheus: true}
- Answer: {span: 03:40:12, choice: 894}
- Chosen: {span: 03:40:12, receiver: manager-ownpager, alert: "node_failure n4"}
- Restart: {span: 03:47:32}
