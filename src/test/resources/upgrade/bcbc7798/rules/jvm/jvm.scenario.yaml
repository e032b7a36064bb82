description: each row is quiet while its value is good, fires after its hold, and resolves with the repair
cases:
- name: jvm_heap_full is a warning while jvm_heap_percent is 97
  series:
    jvm_heap_percent{node=n1}: 70x11 97x11 70x2
  timeline:
  - {at: 11m, expect: {alerts: []}}
  - {at: 23m, expect: {alerts: [{alert_type: jvm_heap_full, state: firing, severity: warning}]}}
  - {at: 26m, expect: {alerts: [{alert_type: jvm_heap_full, state: resolved}]}}
- name: jvm_deadlock is a warning while jvm_threads_deadlocked_threads is 2
  series:
    jvm_threads_deadlocked_threads{node=n1}: 0x2 2x2 0x2
  timeline:
  - {at: 2m, expect: {alerts: []}}
  - {at: 5m, expect: {alerts: [{alert_type: jvm_deadlock, state: firing, severity: warning}]}}
  - {at: 8m, expect: {alerts: [{alert_type: jvm_deadlock, state: resolved}]}}
- name: jvm_deadlock is a warning while jvm_threads_deadlocked is 2
  series:
    jvm_threads_deadlocked{node=n1}: 0x2 2x2 0x2
  timeline:
  - {at: 2m, expect: {alerts: []}}
  - {at: 5m, expect: {alerts: [{alert_type: jvm_deadlock, state: firing, severity: warning}]}}
  - {at: 8m, expect: {alerts: [{alert_type: jvm_deadlock, state: resolved}]}}
- name: jvm_descriptors is a warning while jvm_descriptors_percent is 90
  series:
    jvm_descriptors_percent{node=n1}: 60x6 90x6 60x2
  timeline:
  - {at: 6m, expect: {alerts: []}}
  - {at: 13m, expect: {alerts: [{alert_type: jvm_descriptors, state: firing, severity: warning}]}}
  - {at: 16m, expect: {alerts: [{alert_type: jvm_descriptors, state: resolved}]}}
