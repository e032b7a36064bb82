description: what is planned for a person who was paged
cases:
- name: a silence begins and ends
  oncall:
    people:
      ann: {phone: "+436601111111", ways: [sms]}
      bob: {receivers: [bob-phone]}
    rotas: {db: {people: [ann]}}
  timeline:
  - at: 0s
    routes: |
      labels,receivers,escalate
      team=db,db,never
    send: {type: system_alert, alert_type: Lag, severity: critical, labels: {team: db}, ttl: 10m}
    expect: {notifications: [{receiver: log}, {receiver: ann/sms}]}
  - at: 1m
    silence: {matchers: [team=db], for: 5m, by: bob}
    expect: {notifications: [], alerts: [{state: firing, suppression: {by: bob}}]}
  - at: 7m
    expect: {notifications: [{receiver: log}, {receiver: ann/sms, change: fired}]}
- name: the alert resolves during a silence
  oncall:
    people:
      ann: {phone: "+436601111111", ways: [sms]}
      bob: {receivers: [bob-phone]}
    rotas: {db: {people: [ann]}}
  timeline:
  - at: 0s
    routes: |
      labels,receivers,escalate
      team=db,db,never
    send: {type: system_alert, alert_type: Lag, severity: critical, labels: {team: db}, ttl: 10m}
    expect: {notifications: [{receiver: log}, {receiver: ann/sms}]}
  - at: 1m
    silence: {matchers: [team=db], for: 1h, by: bob}
    expect: {notifications: [], alerts: [{state: firing, suppression: {by: bob}}]}
  - at: 11m
    resolve: {alert_type: Lag, by: bob}
    expect: {notifications: [{receiver: log}, {receiver: ann/sms, change: resolved}]}
- name: the alert resolves after the shift
  oncall:
    people:
      ann: {phone: "+436601111111", ways: [sms]}
      bob: {receivers: [bob-phone]}
    rotas: {db: {people: [ann]}}
  timeline:
  - at: 0s
    routes: |
      labels,receivers,escalate
      team=db,db,never
    send: {type: system_alert, alert_type: Lag, severity: critical, labels: {team: db}, ttl: 10m}
    expect: {notifications: [{receiver: log}, {receiver: ann/sms}]}
  - at: 1m
    takeover: {rota: db, person: bob, for: 1h}
  - at: 11m
    resolve: {alert_type: Lag, by: bob}
    expect: {notifications: [{receiver: log}, {receiver: ann/sms, change: resolved}]}
