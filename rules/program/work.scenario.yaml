description: work that stops pages, and a replica that stands still warns
cases:
- name: it pages within five minutes, and stays after the clients have given up
  series:
    work_succeeded{node=n1, program=shop, work=orders}: 50x10 0x59 50x13
    work_failed{node=n1, program=shop, work=orders}: 0x10 5x9 0x63
  timeline:
  - {at: 13m, expect: {alerts: []}}
  - {at: 15m, expect: {alerts: [{alert_type: shop_work_stopped, state: firing, severity: critical}]}}
  - {at: 70m, expect: {alerts: []}}
  - {at: 82m, expect: {alerts: [{alert_type: shop_work_stopped, state: resolved}]}}
- name: three minutes of work after the start of Tocsin are enough
  interval: 15s
  series:
    work_succeeded{node=n1, program=shop, work=orders}: 50x11 0x24
    work_failed{node=n1, program=shop, work=orders}: 0x11 5x24
  timeline:
  - {at: 6m, expect: {alerts: []}}
  - {at: 8m, expect: {alerts: [{alert_type: shop_work_stopped, state: firing}]}}
- name: it stays through a restart
  series:
    work_succeeded{node=n1, program=shop, work=orders}: 50x10 0x29 50x13
    work_failed{node=n1, program=shop, work=orders}: 0x10 5x29 0x13
  timeline:
  - {at: 15m, expect: {alerts: [{alert_type: shop_work_stopped, state: firing}]}}
  - {at: 30m, restart: true}
  - {at: 52m, expect: {alerts: [{alert_type: shop_work_stopped, state: resolved}]}}
- name: a program that has always refused most requests pages when it refuses all
  series:
    work_succeeded{node=n1, program=shop, work=orders}: 5x20 0x9 5x13
    work_failed{node=n1, program=shop, work=orders}: 12x20 17x9 12x13
  timeline:
  - {at: 20m, expect: {alerts: []}}
  - {at: 26m, expect: {alerts: [{alert_type: shop_work_stopped, state: firing}]}}
  - {at: 42m, expect: {alerts: [{alert_type: shop_work_stopped, state: resolved}]}}
- name: a relapse after a minute of work is the same alert
  series:
    work_succeeded{node=n1, program=shop, work=orders}: 50x10 0x14 50 0x20
    work_failed{node=n1, program=shop, work=orders}: 0x10 5x14 0 5x20
  timeline:
  - {at: 15m, expect: {alerts: [{alert_type: shop_work_stopped, state: firing}]}}
  - {at: 45m, expect: {alerts: []}}
- name: an acknowledged alert does not end before a relapse after four minutes of work
  series:
    work_succeeded{node=n1, program=shop, work=orders}: 50x10 0x9 50x3 0x25
    work_failed{node=n1, program=shop, work=orders}: 0x10 5x9 0x3 5x25
  timeline:
  - {at: 16m, ack: {alert_type: shop_work_stopped, by: ann}, expect: {alerts: [{alert_type: shop_work_stopped, state: acknowledged}]}}
  - {at: 45m, expect: {alerts: []}}
- name: a relapse just after the end pages within five minutes, however its failures vary
  series:
    work_succeeded{node=n1, program=shop, work=orders}: 50x10 0x9 50x9 0x9
    work_failed{node=n1, program=shop, work=orders}: 0x10 5x9 0x9 9 1 9 1 9 1 9 1 9 1
  timeline:
  - {at: 15m, expect: {alerts: [{alert_type: shop_work_stopped, state: firing}]}}
  - {at: 31m, expect: {alerts: [{alert_type: shop_work_stopped, state: resolved}]}}
  - {at: 36m, expect: {alerts: [{alert_type: shop_work_stopped, state: firing}]}}
- name: a fault that stutters before it stays pages
  interval: 15s
  series:
    work_succeeded{node=n1, program=shop, work=orders}: 50x120 0x7 50x7 0x7 50x7 0x39
    work_failed{node=n1, program=shop, work=orders}: 0x120 5x7 0x7 5x7 0x7 9 1 9 1 9 1 9 1 9 1 9 1 9 1 9 1 9 1 9 1 9 1 9 1 9 1 9 1 9 1 9 1 9 1 9 1 9 1 9 1
  timeline:
  - {at: 40m, expect: {alerts: []}}
  - {at: 44m, expect: {alerts: [{alert_type: shop_work_stopped, state: firing}]}}
- name: a stray client that comes once a minute is quiet when the work of the day ends
  interval: 15s
  series:
    work_succeeded{node=n1, program=shop, work=orders}: 50x39 0x31
    work_failed{node=n1, program=shop, work=orders}: 12 0x2 12 0x2 12 0x2 12 0x2 12 0x2 12 0x2 12 0x2 12 0x2 12 0x2 12 0x2 12 0x2 12 0x2 12 0x2 12 0x2 12 0x2 12 0x2 12 0x2 12 0x2
  timeline:
  - {at: 17m, expect: {alerts: []}}
- name: it stays while most of the work of a peak still fails
  series:
    work_succeeded{node=n1, program=shop, work=orders}: 5x59 50x10 8x29 50x13
    work_failed{node=n1, program=shop, work=orders}: 0x70 42x29 0x13
  timeline:
  - {at: 77m, expect: {alerts: [{alert_type: shop_work_stopped, state: firing}]}}
  - {at: 100m, expect: {alerts: []}}
  - {at: 112m, expect: {alerts: [{alert_type: shop_work_stopped, state: resolved}]}}
- name: a scanner that passes after the only visitor of a night is quiet
  interval: 15s
  series:
    work_succeeded{node=n1, program=shop, work=orders}: 0x19 1 0.2 0.8 0.4 0.6 0x59
    work_failed{node=n1, program=shop, work=orders}: 0x39 1x5 0x38
  timeline:
  - {at: 20m, expect: {alerts: []}}
- name: an idle night is quiet
  series:
    work_succeeded{node=n1, program=shop, work=orders}: 50x10 0x20
    work_failed{node=n1, program=shop, work=orders}: 0x30
  timeline:
  - {at: 30m, expect: {alerts: []}}
- name: a stray client is quiet, also when the work of the day ends
  series:
    work_succeeded{node=n1, program=shop, work=orders}: 50x20 0x20
    work_failed{node=n1, program=shop, work=orders}: 0x10 3x30
  timeline:
  - {at: 40m, expect: {alerts: []}}
- name: a stray client that begins as the work ends sends too little
  series:
    work_succeeded{node=n1, program=shop, work=orders}: 50x10 0x20
    work_failed{node=n1, program=shop, work=orders}: 0x10 0.5x20
  timeline:
  - {at: 30m, expect: {alerts: []}}
- name: a stray client in an idle night is quiet
  series:
    work_succeeded{node=n1, program=shop, work=orders}: 50x10 0x30
    work_failed{node=n1, program=shop, work=orders}: 0x20 20x20
  timeline:
  - {at: 40m, expect: {alerts: []}}
- name: an application that always rolls back is quiet when its writes end
  series:
    work_succeeded{node=n1, program=shop, work=orders}: 10x20 0x20
    work_failed{node=n1, program=shop, work=orders}: 20x20 22x20
  timeline:
  - {at: 40m, expect: {alerts: []}}
- name: it is also quiet if a deployment has paused it just before
  series:
    work_succeeded{node=n1, program=shop, work=orders}: 10x20 0x20
    work_failed{node=n1, program=shop, work=orders}: 20x18 0 20x21
  timeline:
  - {at: 40m, expect: {alerts: []}}
- name: new failures after the burst of a cron job are quiet
  interval: 15s
  series:
    work_succeeded{node=n1, program=shop, work=orders}: 0x32 200 0x50
    work_failed{node=n1, program=shop, work=orders}: 0x40 3x42
  timeline:
  - {at: 20m, expect: {alerts: []}}
- name: a deployment of two minutes is quiet
  interval: 15s
  series:
    work_succeeded{node=n1, program=shop, work=orders}: 50x40 0x7 50x30
    work_failed{node=n1, program=shop, work=orders}: 0x40 50x7 0x30
  timeline:
  - {at: 19m, expect: {alerts: []}}
- name: trouble that was there when Tocsin started is not new
  series:
    work_succeeded{node=n1, program=shop, work=orders}: 0x20
    work_failed{node=n1, program=shop, work=orders}: 50x20
  timeline:
  - {at: 20m, expect: {alerts: []}}
- name: reads and writes that stop together are one page
  series:
    work_succeeded{node=n1, program=shop, work=orders}: 50x10 0x9
    work_failed{node=n1, program=shop, work=orders}: 0x10 5x9
    work_succeeded{node=n1, program=shop, work=refunds}: 9x10 0x9
    work_failed{node=n1, program=shop, work=refunds}: 0x10 5x9
  timeline:
  - {at: 16m, expect: {notifications: [{receiver: log, change: fired, alert_type: shop_work_stopped}, {receiver: pagerduty, change: fired, alert_type: shop_work_stopped}, {receiver: slack, change: fired, alert_type: shop_work_stopped}]}}
- name: a critical alert of the target stands for it
  series:
    work_succeeded{node=n1, program=mysql, work=queries}: 50x10 0x9
    work_failed{node=n1, program=mysql, work=queries}: 0x10 5x9
    mysql_connections_percent{node=n1}: 9x10 100x9
  timeline:
  - {at: 16m, expect: {notifications: [{receiver: log, change: fired, alert_type: mysql_connections}, {receiver: pagerduty, change: fired, alert_type: mysql_connections}, {receiver: slack, change: fired, alert_type: mysql_connections}]}}
- name: a warning never stands for it
  series:
    work_succeeded{node=n1, program=mysql, work=queries}: 50x10 0x9
    work_failed{node=n1, program=mysql, work=queries}: 0x10 5x9
    mysql_stalled_queries{node=n1}: 0x7 12x12
  timeline:
  - {at: 13m, expect: {alerts: [{alert_type: mysql_queries_stalled, state: firing}]}}
  - {at: 15m, expect: {notifications: [{receiver: log, change: fired, alert_type: mysql_work_stopped}, {receiver: pagerduty, change: fired, alert_type: mysql_work_stopped}, {receiver: slack, change: fired, alert_type: mysql_work_stopped}]}}
- name: an old critical alert about a limit that is only near does not stand for it
  series:
    work_succeeded{node=n1, program=etcd, work=writes}: 50x10 0x9
    work_failed{node=n1, program=etcd, work=writes}: 0x10 5x9
    etcd_quota_percent{node=n1}: 96x20
  timeline:
  - {at: 10m, expect: {alerts: [{alert_type: etcd_quota, state: firing}]}}
  - {at: 10m, ack: {alert_type: etcd_quota, by: ann}, expect: {alerts: [{alert_type: etcd_quota, state: acknowledged}]}}
  - {at: 15m, expect: {notifications: [{receiver: log, change: fired, alert_type: etcd_work_stopped}, {receiver: pagerduty, change: fired, alert_type: etcd_work_stopped}, {receiver: slack, change: fired, alert_type: etcd_work_stopped}]}}
- name: a replica that stands still warns until it applies changes again
  series:
    replica_applied{node=n1, program=postgresql, job=pg, replica=r1}: 100x29 200+100x5
    replica_behind{node=n1, program=postgresql, job=pg, replica=r1}: 0+10x20 200x8 0x5
  timeline:
  - {at: 15m, expect: {alerts: []}}
  - {at: 17m, expect: {alerts: [{alert_type: postgresql_replica_stalled, state: firing, severity: warning}]}}
  - {at: 29m, expect: {alerts: []}}
  - {at: 33m, expect: {alerts: [{alert_type: postgresql_replica_stalled, state: resolved}]}}
- name: a replica of an idle primary is quiet
  series:
    replica_applied{node=n1, program=postgresql, job=pg, replica=r1}: 100x30
    replica_behind{node=n1, program=postgresql, job=pg, replica=r1}: 0 8x29
  timeline:
  - {at: 30m, expect: {alerts: []}}
- name: a delayed replica has its delay on top
  series:
    replica_applied{node=n1, program=postgresql, job=pg, replica=r1}: 100x50
    replica_behind{node=n1, program=postgresql, job=pg, replica=r1}: 0+10x50
    replica_delay_seconds{node=n2, program=postgresql, job=pg}: 1800x50
  timeline:
  - {at: 45m, expect: {alerts: []}}
  - {at: 47m, expect: {alerts: [{alert_type: postgresql_replica_stalled, state: firing}]}}
- name: a replica whose lag has been told is not told again
  series:
    replica_applied{node=n1, program=mysql, master_host=db1}: 100x20
    replica_behind{node=n1, program=mysql, master_host=db1}: 0+10x20
    mysql_replica_lag_seconds{node=n1, master_host=db1}: 0+60x20
  timeline:
  - {at: 10m, expect: {alerts: [{alert_type: mysql_replica_lag, state: firing}]}}
  - {at: 20m, expect: {alerts: [{alert_type: mysql_replica_stalled, state: firing}], notifications: []}}
- name: a status 4xx only warns while a probe through that proxy passes
  series:
    work_succeeded{node=lb, program=haproxy, work=requests}: 3x10 0x20
    work_failed{node=lb, program=haproxy, work=requests}: 0x10 3x20
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: shop, check_name: shop, result: pass, details: {url: "https://shop.example.org", component: site}, ttl: 1h}
    - {type: metric, node: shop, name: certificate_days_left, value: 60, labels: {depends_on: lb}, ttl: 1h}
  - {at: 16m, expect: {alerts: [{alert_type: haproxy_work_stopped, state: firing, severity: warning}]}}
  - {at: 29m, expect: {alerts: []}}
- name: a probe of another site does not count
  series:
    work_succeeded{node=lb, program=haproxy, work=requests}: 3x10 0x20
    work_failed{node=lb, program=haproxy, work=requests}: 0x10 3x20
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: shop, check_name: shop, result: pass, details: {url: "https://shop.example.org", component: site}, ttl: 1h}
    - {type: metric, node: shop, name: certificate_days_left, value: 60, ttl: 1h}
  - {at: 16m, expect: {alerts: [{alert_type: haproxy_work_stopped, state: firing, severity: critical}]}}
- name: an insert every three seconds fails, beside reads that end in a rollback
  series:
    work_succeeded{node=n1, program=postgresql, work=writes}: 0.33x15 0x10
    work_failed{node=n1, program=postgresql, work=writes}: 3x15 3.33x10
  timeline:
  - {at: 22m, expect: {alerts: [{alert_type: postgresql_work_stopped, state: firing, severity: critical}]}}
- name: those reads stay quiet when the inserts only end
  series:
    work_succeeded{node=n1, program=postgresql, work=writes}: 0.33x15 0x10
    work_failed{node=n1, program=postgresql, work=writes}: 3x15 3.1x10
  timeline:
  - {at: 25m, expect: {alerts: []}}
- name: the probe of a site with a backend of its own says nothing about another backend
  series:
    work_failed{node=lb, program=haproxy, work=requests, proxy=blog}: 0x30
    work_succeeded{node=lb, program=haproxy, work=requests, proxy=api}: 3x10 0x20
    work_failed{node=lb, program=haproxy, work=requests, proxy=api}: 0x10 3x20
  timeline:
  - at: 0s
    send:
    - {type: health_check, node: blog, check_name: blog, result: pass, details: {url: "https://blog.example.org", component: site}, ttl: 1h}
    - {type: metric, node: blog, name: certificate_days_left, value: 60, labels: {depends_on: lb}, ttl: 1h}
  - {at: 16m, expect: {alerts: [{alert_type: haproxy_work_stopped, state: firing, severity: critical}]}}
