description: the lag of a stopped replica is unknown, and not 0
cases:
- name: the applying thread stops without an error
  scraped:
    mysql_up{node=db1}: 1x40
    mysql_slave_status_seconds_behind_source{node=db1, master_host=db0}: 600x9 _x20 0x10
    mysql_slave_status_sql_delay{node=db1, master_host=db0}: 0x40
    mysql_slave_status_replica_io_running{node=db1, master_host=db0}: 1x40
    mysql_slave_status_replica_sql_running{node=db1, master_host=db0}: 1x9 0x19 1x10
    mysql_slave_status_last_sql_errno{node=db1, master_host=db0}: 0x40
  timeline:
  - {at: 9m, expect: {alerts: [{alert_type: mysql_replica_lag, state: firing}]}}
  - {at: 20m, restart: true}
  - {at: 29m, expect: {alerts: []}}
  - {at: 34m, expect: {alerts: [{alert_type: mysql_replica_lag, state: resolved, message: the replica was behind db0 when it stopped}]}}
- name: it stops with an error, and is still behind when it runs again
  scraped:
    mysql_up{node=db1}: 1x40
    mysql_slave_status_seconds_behind_source{node=db1, master_host=db0}: 600x9 _x10 900x9 0x10
    mysql_slave_status_sql_delay{node=db1, master_host=db0}: 0x40
    mysql_slave_status_replica_io_running{node=db1, master_host=db0}: 1x40
    mysql_slave_status_replica_sql_running{node=db1, master_host=db0}: 1x9 0x9 1x20
    mysql_slave_status_last_sql_errno{node=db1, master_host=db0}: 0x9 1062x9 0x20
  timeline:
  - {at: 9m, expect: {alerts: [{alert_type: mysql_replica_lag, state: firing}]}}
  - {at: 19m, expect: {alerts: [{alert_type: mysql_replica_stopped, state: firing}]}}
  - {at: 29m, expect: {alerts: [{alert_type: mysql_replica_stopped, state: resolved}]}}
  - {at: 34m, expect: {alerts: [{alert_type: mysql_replica_lag, state: resolved}]}}
- name: a backup that pauses a replica which was not behind raises nothing
  scraped:
    mysql_up{node=db1}: 1x40
    mysql_slave_status_seconds_behind_source{node=db1, master_host=db0}: 0x9 _x20 0x10
    mysql_slave_status_sql_delay{node=db1, master_host=db0}: 0x40
    mysql_slave_status_replica_io_running{node=db1, master_host=db0}: 1x40
    mysql_slave_status_replica_sql_running{node=db1, master_host=db0}: 1x9 0x19 1x10
    mysql_slave_status_last_sql_errno{node=db1, master_host=db0}: 0x40
  timeline:
  - {at: 40m, expect: {alerts: []}}
- name: the alert of another channel ends as usual
  series:
    mysql_replica_lag_seconds{node=db1, master_host=a}: 600x9 0x10
    mysql_replica_threads{node=db1, master_host=a}: 2x20
    mysql_replica_threads{node=db1, master_host=b}: 1x20
  timeline:
  - {at: 9m, expect: {alerts: [{alert_type: mysql_replica_lag, state: firing}]}}
  - {at: 14m, expect: {alerts: [{alert_type: mysql_replica_lag, state: resolved}]}}
- name: a replica that stood still has not recovered by being stopped
  series:
    replica_applied{node=db1, program=mysql, master_host=db0}: 100x30 200+100x10
    replica_behind{node=db1, program=mysql, master_host=db0}: 10+10x20 0x20
    mysql_replica_threads{node=db1, master_host=db0}: 2x20 1x9 2x10
  timeline:
  - {at: 20m, expect: {alerts: [{alert_type: mysql_replica_stalled, state: firing}]}}
  - {at: 30m, expect: {alerts: []}}
  - {at: 35m, expect: {alerts: [{alert_type: mysql_replica_stalled, state: resolved}]}}
