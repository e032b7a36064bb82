description: queries that pile up warn, and readers of the binary log do not
cases:
- name: stalled queries warn, and a parallel dump does not
  series:
    mysql_stalled_queries{node=n1}: 9x6 21x6 7x4 1x2
  timeline:
  - {at: 11m, expect: {alerts: []}}
  - {at: 13m, expect: {alerts: [{alert_type: mysql_queries_stalled, state: firing, severity: warning}]}}
  - {at: 18m, expect: {alerts: []}}
  - {at: 21m, expect: {alerts: [{alert_type: mysql_queries_stalled, state: resolved}]}}
- name: ten readers of the binary log are quiet, and a pile beside them warns until it is gone
  scraped:
    mysql_global_status_threads_running{node=db1}: 12x10 33x9 12x9
    mysql_global_status_open_files{node=db1}: 12x30
    mysql_global_status_key_blocks_used{node=db1}: 0x30
  timeline:
  - {at: 15m, expect: {alerts: []}}
  - {at: 18m, expect: {alerts: [{alert_type: mysql_queries_stalled, state: firing, severity: warning}]}}
  - {at: 24m, expect: {alerts: [{alert_type: mysql_queries_stalled, state: resolved}]}}
- name: readers that connect later neither warn nor page
  scraped:
    mysql_global_status_threads_running{node=db1}: 2x4 22x25
    mysql_global_status_open_files{node=db1}: 2x4 22x25
    mysql_global_status_key_blocks_used{node=db1}: 0x30
    mysql_global_status_innodb_buffer_pool_read_requests{node=db1}: 500x30
  timeline:
  - {at: 20m, expect: {alerts: []}}
- name: a pile that is there from the first scrape warns
  scraped:
    mysql_global_status_threads_running{node=db1}: 22x30
    mysql_global_status_open_files{node=db1}: 2x30
    mysql_global_status_key_blocks_used{node=db1}: 0x30
  timeline:
  - {at: 7m, expect: {alerts: [{alert_type: mysql_queries_stalled, state: firing}]}}
- name: files that were open before explain no pile
  scraped:
    mysql_global_status_threads_running{node=db1}: 2x4 22x25
    mysql_global_status_open_files{node=db1}: 22x30
    mysql_global_status_key_blocks_used{node=db1}: 0x30
  timeline:
  - {at: 12m, expect: {alerts: [{alert_type: mysql_queries_stalled, state: firing}]}}
- name: nor do the files that queries on MyISAM open
  scraped:
    mysql_global_status_threads_running{node=db1}: 2x4 22x25
    mysql_global_status_open_files{node=db1}: 4x4 24x25
    mysql_global_status_key_blocks_used{node=db1}: 7x30
  timeline:
  - {at: 12m, expect: {alerts: [{alert_type: mysql_queries_stalled, state: firing}]}}
- name: the list of processes tells the readers in any case
  scraped:
    mysql_global_status_threads_running{node=db1}: 12x30
    mysql_global_status_open_files{node=db1}: 300x30
    mysql_global_status_key_blocks_used{node=db1}: 7x30
    mysql_info_schema_processlist_threads{node=db1, command=binlog_dump_gtid}: 10x30
  timeline:
  - {at: 20m, expect: {alerts: []}}
