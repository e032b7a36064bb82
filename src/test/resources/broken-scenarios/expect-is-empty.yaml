# expect: 6:13: expect: expected one or more of alerts, notifications, delivered, escalations, recoveries, fires, does_not_fire, found {}
cases:
- name: a case
  timeline:
  - at: 0s
    expect: {}
