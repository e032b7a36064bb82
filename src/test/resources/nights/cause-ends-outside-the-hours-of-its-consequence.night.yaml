# resolved is the last word: SlowWrites fires, and db-chat does not know from 03:51 to 03:54
seed: 950603
installation:
  teams: [db, shop]
  nodes:
  - {name: n4, team: db, env: prod, place: sw3}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], hours: 03:51:00-27:44:00, receivers: [db-chat, db-pager, db-oncall], steps: [], groupWait: 120, groupBy: "", unless: []}
  windows: []
  handover: 2220
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- DegradedRaid: {span: 03:07:58-03:44:11, node: n4, leavesAt: 1331}
- Firing: {span: 03:09:40-03:58:11, name: SlowWrites, node: n4, labels: {instance: n4:9029, job: service-9029, severity: critical, team: db}}
- Answer: {span: 03:43:10, choice: 71, lasts: 357}
- Chosen: {span: 03:43:10, receiver: db-pager, alert: "linux_raid_degraded n4/node_md_disks_required{device=md0, env=prod, instance=n4:9100, job=node, switch=sw3}"}
- Answer: {span: 03:48:16, choice: 46, lasts: 420}
- Chosen: {span: 03:48:16, receiver: pagerduty, alert: "SlowWrites n4{team=db}"}
