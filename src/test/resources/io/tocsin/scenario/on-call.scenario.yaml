description: the default routing, absences, holidays and silences with a rota
cases:
- name: the rota is paged at once, and the levels keep their times
  oncall:
    people: {ann: {receivers: [ann-phone]}, bob: {receivers: [bob-phone]}, manager: {receivers: [eve-phone]}}
    rotas: {oncall: {people: [ann, bob], from: 2026-01-05, handover: "mon 00:00"}}
  timeline:
  - at: 0s
    send: {type: system_alert, node: n1, alert_type: Lag, severity: critical, labels: {team: db}, ttl: 9h}
    expect: {escalations: [], delivered: [{receiver: log}, {receiver: slack}, {receiver: pagerduty}, {receiver: ann-phone}]}
  - {at: 4m59s, expect: {escalations: []}}
  - {at: 5m, expect: {escalations: [{level: 1}]}}
  - {at: 15m, expect: {escalations: [{level: 2}]}}
- name: a warning does not page the rota at once
  oncall:
    people: {ann: {receivers: [ann-phone]}, bob: {receivers: [bob-phone]}, manager: {receivers: [eve-phone]}}
    rotas: {oncall: {people: [ann, bob], from: 2026-01-05, handover: "mon 00:00"}}
  timeline:
  - at: 0s
    send: {type: system_alert, alert_type: Lag, severity: warning, ttl: 9h}
    expect: {delivered: [{receiver: log}, {receiver: slack}]}
- name: nobody does not escalate
  oncall:
    people: {ann: {receivers: [ann-phone]}, bob: {receivers: [bob-phone]}, manager: {receivers: [eve-phone]}}
    rotas: {oncall: {people: [ann, bob], from: 2026-01-05, handover: "mon 00:00"}}
  timeline:
  - {at: 0s, routes: "labels,receivers\nteam=db,nobody", send: {type: system_alert, node: n1, alert_type: Lag, severity: critical, labels: {team: db}, ttl: 9h}}
  - {at: 1h, expect: {escalations: [], delivered: [{receiver: log}]}}
- name: a further row with a receiver keeps the default escalation
  oncall:
    people: {ann: {receivers: [ann-phone]}, bob: {receivers: [bob-phone]}, manager: {receivers: [eve-phone]}}
    rotas: {oncall: {people: [ann, bob], from: 2026-01-05, handover: "mon 00:00"}}
  timeline:
  - {at: 0s, routes: "labels,receivers,continue\nteam=db,nobody,yes\n,chat,", send: {type: system_alert, node: n1, alert_type: Lag, severity: critical, labels: {team: db}, ttl: 9h}}
  - {at: 5m, expect: {escalations: [{level: 1}]}}
- name: somebody who is away is not the next person either
  oncall:
    people: {ann: {receivers: [ann-phone]}, bob: {receivers: [bob-phone]}, manager: {receivers: [eve-phone]}}
    rotas: {oncall: {people: [ann, bob], from: 2026-01-05, handover: "mon 00:00"}}
  timeline:
  - {at: 0s, away: {person: bob, for: 1d}, send: {type: system_alert, node: n1, alert_type: Lag, severity: critical, labels: {team: db}, ttl: 9h}}
  - {at: 15m, expect: {escalations: [{level: 1}, {level: 2, to: [oncall, manager]}]}}
- name: a step of somebody who is away goes to the next step
  oncall:
    people: {ann: {receivers: [ann-phone]}, bob: {receivers: [bob-phone]}, manager: {receivers: [eve-phone]}}
    rotas: {oncall: {people: [ann, bob], from: 2026-01-05, handover: "mon 00:00"}}
  timeline:
  - at: 0s
    routes: "receivers,escalate\nchat,ann after 5m; bob after 10m; manager after 1h"
    away: {person: bob, for: 1d}
    send: {type: system_alert, node: n1, alert_type: Lag, severity: critical, labels: {team: db}, ttl: 9h}
  - {at: 10m, expect: {escalations: [{to: [ann]}, {to: [manager]}]}}
- name: a row of somebody who is away goes to its first step
  oncall:
    people: {ann: {receivers: [ann-phone]}, bob: {receivers: [bob-phone]}, manager: {receivers: [eve-phone]}}
    rotas: {oncall: {people: [ann, bob], from: 2026-01-05, handover: "mon 00:00"}}
  timeline:
  - at: 0s
    routes: "receivers,escalate\nann,bob after 10m"
    away: {person: ann, for: 1d}
    send: {type: system_alert, node: n1, alert_type: Lag, severity: critical, labels: {team: db}, ttl: 9h}
    expect: {delivered: [{receiver: log}, {receiver: bob-phone}]}
- name: if everybody in a row is away, its person is still paged
  oncall:
    people: {ann: {receivers: [ann-phone]}, bob: {receivers: [bob-phone]}, manager: {receivers: [eve-phone]}}
    rotas: {oncall: {people: [ann, bob], from: 2026-01-05, handover: "mon 00:00"}}
  timeline:
  - {at: 0s, away: {person: bob, for: 1d}}
  - at: 0s
    routes: "receivers,escalate\nann,bob after 10m"
    away: {person: ann, for: 1d}
    send: {type: system_alert, node: n1, alert_type: Lag, severity: critical, labels: {team: db}, ttl: 9h}
    expect: {delivered: [{receiver: log}, {receiver: ann-phone}]}
  - {at: 10m, expect: {delivered: [{receiver: log}, {receiver: bob-phone}]}}
- name: an absence that begins while an alert escalates ends the pages of its person
  oncall:
    people: {ann: {receivers: [ann-phone]}, bob: {receivers: [bob-phone]}, manager: {receivers: [eve-phone]}}
    rotas: {oncall: {people: [ann, bob], from: 2026-01-05, handover: "mon 00:00"}}
  timeline:
  - {at: 0s, send: {type: system_alert, node: n1, alert_type: Lag, severity: critical, labels: {team: db}, ttl: 9h}}
  - {at: 16m, away: {person: manager, for: 1d}}
  - {at: 17m, away: {person: ann, for: 1d}, expect: {escalations: [{level: 1}, {level: 2}]}}
  - at: 30m
    expect: {delivered: [{receiver: log}, {receiver: slack}, {receiver: bob-phone}]}
- name: a holiday is no office day, and a row for it begins weeks after the alert
  holidays: [2026-01-28]
  oncall:
    people: {ann: {receivers: [ann-phone]}, bob: {receivers: [bob-phone]}, manager: {receivers: [eve-phone]}}
    rotas: {oncall: {people: [ann, bob], from: 2026-01-05, handover: "mon 00:00"}}
  timeline:
  - at: 0s
    routes: "hours,receivers,escalate\nholiday 09:00-17:00,ann,never\n,chat,never"
    send: {type: system_alert, node: n1, alert_type: Lag, severity: critical, labels: {team: db}, ttl: 9h}
    expect: {delivered: [{receiver: log}, {receiver: chat}]}
  - {at: 552h, every: {from: 8h, until: 552h, step: 8h, send: {type: system_alert, node: n1, alert_type: Lag, severity: critical, labels: {team: db}, ttl: 9h}}}
  - {at: 557h59m, expect: {delivered: []}}
  - {at: 558h, expect: {delivered: [{receiver: ann-phone}]}}
- name: an incident is acknowledged once none of its alerts notifies, and opens again after the silence
  oncall:
    people: {ann: {receivers: [ann-phone]}, bob: {receivers: [bob-phone]}, manager: {receivers: [eve-phone]}}
    rotas: {oncall: {people: [ann, bob], from: 2026-01-05, handover: "mon 00:00"}}
  timeline:
  - {at: 0s, routes: "receivers,escalate\npagerduty,never", send: [{type: system_alert, node: n1, alert_type: Lag, severity: critical, labels: {team: db}, ttl: 9h}, {type: system_alert, node: n2, alert_type: Lag, severity: critical, labels: {team: db}, ttl: 9h}]}
  - {at: 1m, expect: {escalations: []}}
  - {at: 2m, silence: {matchers: [node=n1], for: 1h}, expect: {delivered: []}}
  - at: 3m
    silence: {matchers: [node=n2], for: 10m}
    expect: {alerts: [{node: n2, state: firing}], notifications: [], delivered: [{receiver: pagerduty, change: acknowledged}]}
  - {at: 14m, expect: {delivered: [{receiver: log}, {receiver: pagerduty, change: fired, node: n2}]}}
- name: one silence for all alerts of an incident is one request
  oncall:
    people: {ann: {receivers: [ann-phone]}, bob: {receivers: [bob-phone]}, manager: {receivers: [eve-phone]}}
    rotas: {oncall: {people: [ann, bob], from: 2026-01-05, handover: "mon 00:00"}}
  timeline:
  - {at: 0s, routes: "receivers,escalate\npagerduty,never", send: [{type: system_alert, node: n1, alert_type: Lag, severity: critical, labels: {team: db}, ttl: 9h}, {type: system_alert, node: n2, alert_type: Lag, severity: critical, labels: {team: db}, ttl: 9h}]}
  - {at: 1m, expect: {escalations: []}}
  - {at: 2m, silence: {matchers: [team=db], for: 5m}, expect: {delivered: [{receiver: pagerduty, change: acknowledged}]}}
  - {at: 8m, expect: {escalations: []}}
  - {at: 9m, silence: {matchers: [team=db], for: 5m}, expect: {delivered: [{receiver: pagerduty, change: acknowledged}]}}
- name: the default steps reach the second person of the rota that a row names, and the default rota too
  oncall:
    rotas:
      oncall: {people: [ann, bob], from: 2026-01-05, handover: "mon 00:00"}
      dba: {people: [cy, dee], from: 2026-01-05, handover: "mon 00:00"}
      manager: {people: [eve]}
  timeline:
  - at: 0s
    routes: "labels,receivers\nteam=dba,dba"
    send: {type: system_alert, node: n1, alert_type: Lag, severity: critical, labels: {team: dba}, ttl: 9h}
    expect: {delivered: [{receiver: log}, {receiver: cy}]}
  - {at: 14m, expect: {escalations: [{level: 1, to: [oncall]}], delivered: [{receiver: log}, {receiver: cy}, {receiver: ann}]}}
  - at: 15m
    expect:
      escalations: [{level: 2, to: [oncall, oncall/next, manager, dba/next]}]
      delivered: [{receiver: log}, {receiver: cy}, {receiver: dee}, {receiver: ann}, {receiver: bob}, {receiver: eve}]
  - {at: 16m, ack: {alert_type: Lag, node: n1, by: dee}}
  - {at: 2h, expect: {escalations: []}}
- name: the second person of a team is called at a site without the default rota
  oncall: {rotas: {dba: {people: [cy, dee], from: 2026-01-05, handover: "mon 00:00"}}}
  timeline:
  - at: 0s
    routes: "labels,receivers\nteam=dba,dba"
    send: {type: system_alert, node: n1, alert_type: Lag, severity: critical, labels: {team: dba}, ttl: 9h}
    expect: {delivered: [{receiver: log}, {receiver: cy}]}
  - {at: 14m, expect: {delivered: [{receiver: log}, {receiver: cy}]}}
  - {at: 15m, expect: {delivered: [{receiver: log}, {receiver: cy}, {receiver: dee}]}}
- name: a row with steps of its own is not widened
  oncall: {rotas: {dba: {people: [cy, dee], from: 2026-01-05, handover: "mon 00:00"}}}
  timeline:
  - at: 0s
    routes: "labels,receivers,escalate\nteam=dba,dba,never"
    send: {type: system_alert, node: n1, alert_type: Lag, severity: critical, labels: {team: dba}, ttl: 9h}
  - {at: 2h, expect: {delivered: [{receiver: log}, {receiver: cy}]}}
