description: the fifth failure within ten minutes fires, although no two of them follow each other
cases:
- name: five single failures fire until the first is ten minutes old
  interval: 20s
  series:
    health_check{node=n1, check=http}: 1x2 0 1 1 0 1 1 0 1 1 0 1 1 0 1x30
  timeline:
  - at: 4m40s
    expect: {alerts: []}
  - at: 5m
    expect: {alerts: [{alert_type: check_unreliable, subject: n1/http, state: firing, value: 5}]}
  - at: 11m
    expect: {alerts: [{alert_type: check_unreliable, state: resolved}]}
- name: four failures do not fire
  interval: 20s
  series:
    health_check{node=n1, check=http}: 0 1 0 1 0 1 0 1x30
  timeline:
  - at: 10m
    expect: {alerts: []}
