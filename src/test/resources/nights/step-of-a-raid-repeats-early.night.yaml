# a call is repeated: db-chat gets "escalated linux_raid_degraded n4/node_md_disks_required{device=md0, env=test, instance=n4:9100, job=node, switch=sw1}" at 03:46:22 (No acknowledgment after 20 minutes; to db-chat)
seed: 1358643
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n4, team: db, env: test, place: sw1}
  quorum: []
  rows:
  - {labels: [{label: env, values: [test]}], receivers: [], steps: [], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [db]}], hours: 03:23:00-09:40:00, receivers: [db-chat], steps: [{to: [db-chat], after: 600, every: 600}], groupWait: 120, continues: true, groupBy: "", unless: []}
  windows: []
  handover: 3960
events:
- SteadyScrapes: {span: 03:00:00, every: 30}
- Firing: {span: 03:26:22-03:33:47, name: SlowWrites, node: n4, labels: {instance: n4:9009, job: service-9009, severity: critical, team: db}}
- DegradedRaid: {span: 03:26:30-03:49:08, node: n4, leavesAt: 1808}
- Firing: {span: 03:39:04-03:46:29, name: SlowWrites, node: n4, labels: {instance: n4:9009, job: service-9009, severity: critical, team: db}}
