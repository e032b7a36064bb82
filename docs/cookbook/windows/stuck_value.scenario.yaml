description: a value fires when it has not changed for 30 minutes
cases:
- name: it fires 30 minutes after the last change, and resolves with the next
  series:
    consumer_offset{node=n1, topic=mail}: 0+50x10 500x39 550+50x5
  timeline:
  - at: 39m
    expect: {alerts: []}
  - at: 40m
    expect: {alerts: [{alert_type: value_stuck, node: n1, state: firing}]}
  - at: 51m
    expect: {alerts: [{alert_type: value_stuck, state: resolved}]}
- name: a series that has just begun is not stuck
  series:
    consumer_offset{node=n1, topic=mail}: 500x20
  timeline:
  - at: 20m
    expect: {alerts: []}
