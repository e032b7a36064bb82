description: the fourth restart within an hour fires, until the first one is an hour old
cases:
- name: four restarts fire
  series:
    kube_pod_container_status_restarts_total{node=n1, pod=api-1}: 0x9 1x9 2x9 3x9 4x40
  timeline:
  - at: 39m
    expect: {alerts: []}
  - at: 40m
    expect: {alerts: [{alert_type: crash_loop, node: n1, state: firing, value: 4}]}
  - at: 69m
    expect: {alerts: []}
  - at: 70m
    expect: {alerts: [{alert_type: crash_loop, state: resolved}]}
- name: restarts from before the first sample do not count
  series:
    kube_pod_container_status_restarts_total{node=n1, pod=api-1}: 17x30 18x30
  timeline:
  - at: 1h
    expect: {alerts: []}
