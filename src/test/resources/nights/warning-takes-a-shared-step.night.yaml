# A warning takes the step that it shares with a critical team of the same people.
seed: 5143
installation:
  teams: [db, shop]
  nodes:
  - {name: n1, team: shop, env: test, place: sw2}
  - {name: n2, team: shop, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw2}
  - {name: n4, team: db, env: test, place: sw1}
  - {name: n5, team: db, env: prod, place: sw1}
  - {name: n6, team: shop, env: prod, place: sw2}
  - {name: n7, team: shop, env: test, place: sw2, appTeam: shop}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 480}, {to: [db-oncall, db-lead], after: 720}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], hours: 03:15:00-03:51:00, receivers: [shop-chat, shop-lead], steps: [{to: [shop-oncall], after: 180}, {to: [shop-oncall, shop-lead], after: 1500, every: 1020}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], severity: critical, receivers: [shop-oncall, shop-lead], steps: [{to: [shop-oncall], after: 240}], delay: 300, groupBy: "", unless: []}
  windows: []
  handover: 1680
events:
- ContactMethod: {span: 03:00:00, receiver: db-a-phone}
- ContactMethod: {span: 03:00:00, receiver: db-a-call, after: 60, every: 540, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-a-ownpager, onlyCritical: true}
- QuietHours: {span: 03:00:00-03:45:00, person: db-a}
- ContactMethod: {span: 03:00:00, receiver: db-b-phone, every: 720}
- ContactMethod: {span: 03:00:00, receiver: db-b-call, after: 120, every: 480, onlyCritical: true}
- ContactMethod: {span: 03:00:00, receiver: db-b-ownpager}
- ContactMethod: {span: 03:00:00, receiver: db-lead-phone, every: 540}
- ContactMethod: {span: 03:00:00, receiver: db-lead-call, after: 480}
- ContactMethod: {span: 03:00:00, receiver: db-lead-ownpager}
- ContactMethod: {span: 03:00:00, receiver: shop-a-phone}
- ContactMethod: {span: 03:00:00, receiver: shop-a-ownpager}
- QuietHours: {span: 03:00:00-03:36:00, person: shop-a}
- ContactMethod: {span: 03:00:00, receiver: shop-b-phone, every: 480}
- ContactMethod: {span: 03:00:00, receiver: shop-b-call, after: 420, every: 240}
- QuietHours: {span: 03:00:00-03:45:00, person: shop-b}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-phone, every: 540}
- ContactMethod: {span: 03:00:00, receiver: shop-lead-ownpager}
- QuietHours: {span: 03:00:00-03:39:00, person: shop-lead}
- ContactMethod: {span: 03:00:00, receiver: ops-a-phone}
- ContactMethod: {span: 03:00:00, receiver: ops-a-ownpager}
- ContactMethod: {span: 03:00:00, receiver: ops-b-phone, every: 420}
- ContactMethod: {span: 03:00:00, receiver: manager-phone}
- QuietHours: {span: 03:00:00-03:22:00, person: manager}
- Outage: {span: 03:03:09-03:36:23, nodes: [n2, n4, n5], prometheus: true}
- QuietHours: {span: 03:04:00-04:04:00, person: ops-a}
- Silence: {span: 03:05:24-03:39:26, matchers: [{label: instance, values: [n4:9100]}]}
- Takeover: {span: 03:05:54-03:54:54, rota: oncall, person: ops-b}
- Silence: {span: 03:09:08-03:24:03, matchers: [{label: instance, values: [n5:9100]}]}
- Firing: {span: 03:10:06-03:36:53, name: QueueStuck, node: n4, labels: {instance: n4:8035, job: service-8035, severity: warning, team: db}}
- QuietHours: {span: 03:13:00-04:13:00, person: db-lead}
- Firing: {span: 03:14:52-03:36:53, name: QueueStuck, node: n4, labels: {instance: n4:8036, job: service-8036, severity: critical, team: db}}
- Answer: {span: 03:15:41, choice: 426}
- Chosen: {span: 03:15:41, receiver: shop-a-phone, alert: "nodes_unreachable switch sw1"}
- QuietHours: {span: 03:16:00-04:24:00, person: ops-b}
- Answer: {span: 03:16:11, choice: 763}
- Chosen: {span: 03:16:11, receiver: shop-lead-phone, alert: "nodes_unreachable switch sw1"}
- Edit: {span: 03:19:24, rows: [{labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager, shop-oncall], steps: [{to: [shop-oncall], after: 600}], groupWait: 30, groupBy: none, unless: []}, {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}, {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager, db-oncall], steps: [{to: [db-oncall], after: 480}, {to: [db-oncall, db-lead], after: 720}], groupWait: 30, groupBy: none, unless: []}]}
- Answer: {span: 03:20:44, choice: 206}
- Chosen: {span: 03:20:44, receiver: shop-chat, alert: "nodes_unreachable switch sw1"}
