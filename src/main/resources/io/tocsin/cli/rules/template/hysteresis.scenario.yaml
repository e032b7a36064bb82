description: @words@ above 100 warns, and a value that varies between 80 and 100 is one alert
cases:
- name: a value that varies is one alert
  timeline:
  - at: 0s
    send: {type: metric, node: n1, name: @name@, value: 101, ttl: 1h}
    expect:
      alerts: [{alert_type: @name@, node: n1, state: firing}]
  - at: 10s
    send: {type: metric, node: n1, name: @name@, value: 81, ttl: 1h}
  - at: 20s
    send: {type: metric, node: n1, name: @name@, value: 105, ttl: 1h}
    expect: {alerts: []}
  - at: 30s
    send: {type: metric, node: n1, name: @name@, value: 80, ttl: 1h}
    expect:
      alerts: [{alert_type: @name@, node: n1, state: resolved}]
- name: a value between the limits does not fire
  timeline:
  - at: 0s
    send: {type: metric, node: n1, name: @name@, value: 99, labels: null, ttl: 1h}
    expect: {alerts: [], notifications: []}
