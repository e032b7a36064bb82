description: a full Redis is an alert only if it cannot evict
cases:
- name: warns, pages and resolves without eviction
  series:
    redis_instance_info{node=n1, maxmemory_policy=noeviction}: 1x20
    redis_memory_max_bytes{node=n1}: 1000x20
    redis_memory_used_bytes{node=n1}: 950x6 1000x2 500x10
  timeline:
  - {at: 4m, expect: {alerts: []}}
  - {at: 6m, expect: {alerts: [{alert_type: redis_memory_full, state: firing, severity: warning}]}}
  - {at: 9m, expect: {alerts: [{alert_type: redis_memory_full, state: firing, severity: critical}]}}
  - {at: 14m, expect: {alerts: [{alert_type: redis_memory_full, state: resolved}]}}
- name: a full cache raises nothing
  series:
    redis_instance_info{node=n1, maxmemory_policy=allkeys-lru}: 1x20
    redis_memory_max_bytes{node=n1}: 1000x20
    redis_memory_used_bytes{node=n1}: 1000x20
  timeline:
  - {at: 10m, expect: {alerts: []}}
- name: a limit of 0 means none
  series:
    redis_instance_info{node=n1, maxmemory_policy=noeviction}: 1x20
    redis_memory_max_bytes{node=n1}: 0x20
    redis_memory_used_bytes{node=n1}: 1000x20
  timeline:
  - {at: 10m, expect: {alerts: []}}
- name: a cache that finds nothing to evict pages
  series:
    redis_instance_info{node=n1, maxmemory_policy=volatile-lru}: 1x20
    redis_memory_max_bytes{node=n1}: 1000x20
    redis_memory_used_bytes{node=n1}: 1000x20
    redis_errors_total{node=n1, err=OOM}: 0+10x6 60x13
  timeline:
  - {at: 6m, expect: {alerts: [{alert_type: redis_memory_full, state: firing, severity: critical}]}}
  - {at: 14m, expect: {alerts: [{alert_type: redis_memory_full, state: resolved}]}}
- name: a full Redis whose policy is not reported may be a cache
  series:
    redis_memory_max_bytes{node=n1}: 1000x10
    redis_memory_used_bytes{node=n1}: 1000x10
  timeline:
  - {at: 10m, expect: {alerts: []}}
