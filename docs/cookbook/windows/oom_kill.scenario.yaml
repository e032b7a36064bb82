description: one kill fires for 30 minutes
cases:
- name: a counter that appears with its first kill fires at its second sample
  series:
    container_oom_events_total{node=n1, container=web}: 0x50
    container_oom_events_total{node=n1, container=db}: _x10 1x40
  timeline:
  - at: 10m
    expect: {alerts: []}
  - at: 11m
    expect: {alerts: [{alert_type: oom_kill, labels: {container: db}, state: firing, value: 1}]}
  - at: 40m
    expect: {alerts: []}
  - at: 41m
    expect: {alerts: [{alert_type: oom_kill, state: resolved}]}
- name: a kill from before the first scrape does not fire
  series:
    container_oom_events_total{node=n1, container=db}: 1x10
  timeline:
  - at: 10m
    expect: {alerts: []}
