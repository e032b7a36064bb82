description: a check that fails or times out for 30 s is a warning, one that does not pass for five minutes is critical
cases:
- name: a failing check is a warning and resolves when it passes
  timeline:
  - at: 0s
    send: {type: health_check, node: n1, check_name: web, result: fail, duration_ms: 12, error: "status 500", ttl: 1h}
  - at: 31s
    expect:
      alerts: [{alert_type: health_check_failed, node: n1, subject: n1/web, state: firing, severity: warning}]
      notifications: [{receiver: log}, {receiver: slack}]
  - at: 40s
    send: {type: health_check, node: n1, check_name: web, result: pass, duration_ms: 12, ttl: 1h}
  - at: 61s
    expect:
      alerts: [{alert_type: health_check_failed, node: n1, state: resolved}]
- name: a timeout has an alert type of its own
  timeline:
  - at: 0s
    send: {type: health_check, node: n1, check_name: web, result: timeout, error: null, ttl: 1h}
  - at: 31s
    expect:
      alerts: [{alert_type: health_check_timeout, node: n1, subject: n1/web, state: firing, severity: warning}]
- name: is critical after five minutes
  timeline:
  - at: 0s
    send: {type: health_check, node: n1, check_name: web, result: fail, ttl: 1h}
  - at: 31s
    expect:
      notifications: [{receiver: log}, {receiver: slack}]
  - at: 5m1s
    expect:
      notifications: [{receiver: log}, {receiver: slack}, {receiver: pagerduty}]
- name: a check that fails and times out in turn fires too
  timeline:
  - at: 0s
    send: {type: health_check, node: n1, check_name: web, result: fail, ttl: 1h}
  - at: 25s
    send: {type: health_check, node: n1, check_name: web, result: timeout, ttl: 1h}
  - at: 50s
    send: {type: health_check, node: n1, check_name: web, result: fail, ttl: 1h}
  - at: 75s
    send: {type: health_check, node: n1, check_name: web, result: timeout, ttl: 1h}
  - at: 100s
    send: {type: health_check, node: n1, check_name: web, result: fail, ttl: 1h}
  - at: 125s
    send: {type: health_check, node: n1, check_name: web, result: timeout, ttl: 1h}
  - at: 150s
    send: {type: health_check, node: n1, check_name: web, result: fail, ttl: 1h}
  - at: 175s
    send: {type: health_check, node: n1, check_name: web, result: timeout, ttl: 1h}
  - at: 200s
    send: {type: health_check, node: n1, check_name: web, result: fail, ttl: 1h}
  - at: 225s
    send: {type: health_check, node: n1, check_name: web, result: timeout, ttl: 1h}
  - at: 250s
    send: {type: health_check, node: n1, check_name: web, result: fail, ttl: 1h}
  - at: 275s
    send: {type: health_check, node: n1, check_name: web, result: timeout, ttl: 1h}
  - at: 299s
    expect: {alerts: []}
  - at: 301s
    expect:
      alerts: [{alert_type: health_check_failed, node: n1, subject: n1/web, state: firing, severity: critical}]
- name: a plugin of Nagios raises one alert with its own severity and text
  timeline:
  - at: 0s
    send: {type: health_check, node: n1, check_name: "plugin:disk", result: pass, details: {state: ok}, ttl: 1h}
  - at: 1s
    send: {type: health_check, node: n1, check_name: "plugin:swap", result: pass, details: {state: ok}, ttl: 1h}
  - at: 2s
    send: {type: health_check, node: n1, check_name: "plugin:load", result: pass, details: {state: ok}, ttl: 1h}
  - at: 10s
    send: {type: health_check, node: n1, check_name: "plugin:disk", result: fail, error: "DISK WARNING - / 18% free", details: {state: warning, severity: warning}, ttl: 1h}
  - at: 41s
    expect:
      alerts: [{alert_type: health_check_failed, subject: "n1/plugin:disk", state: firing, severity: warning, message: "check disk fails: DISK WARNING - / 18% free"}]
      notifications: [{receiver: log}, {receiver: slack}]
  - at: 6m
    expect: {alerts: []}
  - at: 7m
    send: {type: health_check, node: n1, check_name: "plugin:disk", result: fail, error: "DISK CRITICAL - / 4% free", details: {state: critical, severity: critical}, ttl: 1h}
  - at: 7m31s
    expect:
      alerts: [{alert_type: health_check_failed, state: firing, severity: critical, message: "check disk fails: DISK CRITICAL - / 4% free"}]
      notifications: [{receiver: log}, {receiver: slack}, {receiver: pagerduty}]
  - at: 8m
    send: {type: health_check, node: n1, check_name: "plugin:disk", result: pass, details: {state: ok}, ttl: 1h}
  - at: 8m21s
    expect:
      alerts: [{alert_type: health_check_failed, state: resolved}]
- name: a plugin that cannot be started warns, and leaves an open alert at its severity
  timeline:
  - at: 0s
    send: {type: health_check, node: n1, check_name: "plugin:raid", result: fail, error: "cannot be started", details: {severity: warning, inconclusive: true}, ttl: 1h}
  - at: 31s
    expect: {alerts: [{alert_type: health_check_failed, state: firing, severity: warning}]}
  - at: 1m
    send: {type: health_check, node: n1, check_name: "plugin:raid", result: fail, error: "RAID is lost", details: {severity: critical}, ttl: 1h}
  - at: 1m31s
    expect: {alerts: [{alert_type: health_check_failed, state: firing, severity: critical}]}
  - at: 2m
    send: {type: health_check, node: n1, check_name: "plugin:raid", result: fail, error: "cannot be started", details: {severity: warning, inconclusive: true}, ttl: 1h}
  - at: 3m
    send: {type: health_check, node: n1, check_name: "plugin:raid", result: fail, error: "cannot be started", details: {severity: warning, inconclusive: true}, ttl: 1h}
  - at: 3m30s
    expect: {alerts: []}
  - at: 4m
    restart: true
  - at: 4m10s
    send: {type: health_check, node: n1, check_name: "plugin:raid", result: fail, error: "cannot be started", details: {severity: warning, inconclusive: true}, ttl: 1h}
  - at: 5m
    send: {type: health_check, node: n1, check_name: "plugin:raid", result: fail, error: "cannot be started", details: {severity: warning, inconclusive: true}, ttl: 1h}
  - at: 6m31s
    expect: {escalations: [{level: 1}], alerts: []}
  - at: 7m
    send: {type: health_check, node: n1, check_name: "plugin:raid", result: fail, error: "RAID is rebuilding", details: {severity: warning}, ttl: 1h}
  - at: 7m31s
    expect: {alerts: [{alert_type: health_check_failed, state: firing, severity: warning}]}
- name: plugins that fail together do not mean that their node is down
  timeline:
  - at: 0s
    send: {type: health_check, node: n1, check_name: "plugin:disk", result: fail, error: "DISK WARNING", details: {severity: warning}, ttl: 1h}
  - at: 1s
    send: {type: health_check, node: n1, check_name: "plugin:load", result: fail, error: "LOAD WARNING", details: {severity: warning}, ttl: 1h}
  - at: 5m
    expect:
      alerts: [{alert_type: health_check_failed, subject: "n1/plugin:disk"}, {alert_type: health_check_failed, subject: "n1/plugin:load"}]
- name: a restart neither loses nor repeats it
  timeline:
  - at: 0s
    send: {type: health_check, node: n1, check_name: web, result: fail, ttl: 1h}
  - at: 31s
    expect:
      alerts: [{alert_type: health_check_failed, node: n1, state: firing}]
  - at: 35s
    restart: true
  - at: 40s
    send: {type: health_check, node: n1, check_name: web, result: fail, ttl: 1h}
  - at: 2m
    expect: {alerts: [], notifications: []}
  - at: 2m10s
    send: {type: health_check, node: n1, check_name: web, result: pass, ttl: 1h}
  - at: 2m31s
    expect:
      alerts: [{alert_type: health_check_failed, node: n1, state: resolved}]
- name: a single failure does not fire
  timeline:
  - at: 0s
    send: {type: health_check, node: n1, check_name: web, result: pass, ttl: 1h}
  - at: 10s
    send: {type: health_check, node: n1, check_name: web, result: fail, details: null, ttl: 1h}
  - at: 20s
    send: {type: health_check, node: n1, check_name: web, result: pass, ttl: 1h}
  - at: 30s
    send: {type: health_check, node: n1, check_name: web, result: timeout, ttl: 1h}
  - at: 40s
    send: {type: health_check, node: n1, check_name: web, result: pass, ttl: 1h}
  - at: 10m
    expect: {alerts: [], notifications: []}
- name: a person who cannot be reached stays a warning
  timeline:
  - at: 0s
    send: {type: health_check, node: n1, check_name: "receiver:ann/all", result: fail, ttl: 1h,
      error: "ann cannot be reached", details: {severity: warning, contact_failure: person}}
  - at: 31s
    expect:
      alerts: [{alert_type: health_check_failed, state: firing, severity: warning, message: "ann cannot be reached"}]
  - at: 10m
    expect: {alerts: [], notifications: []}
