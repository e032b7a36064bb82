description: a probe that keeps failing or often fails is one alert
cases:
- name: says the status, and resolves
  series:
    probe_success{node=shop}: 1x2 0x2 1x2
    probe_http_status_code{node=shop}: 200x2 503x2 200x2
  timeline:
  - {at: 3m, expect: {alerts: []}}
  - {at: 5m, expect: {alerts: [{alert_type: blackbox_probe_failed, state: firing, severity: critical, message: the probe of shop fails with status 503}]}}
  - {at: 8m, expect: {alerts: [{alert_type: blackbox_probe_failed, state: resolved}]}}
- name: a probe without HTTP pages too
  series:
    probe_success{node=mail}: 0x2
  timeline:
  - {at: 2m, expect: {alerts: [{alert_type: blackbox_probe_failed, state: firing, severity: critical, message: the probe of mail fails}]}}
- name: half of the probes fail after a good time, which pages within ten minutes
  interval: 30s
  series:
    probe_success{node=shop}: 1x20 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 0 1 1x50
  timeline:
  - {at: 10m, expect: {alerts: []}}
  - {at: 19m, expect: {alerts: [{alert_type: blackbox_probe_failed, state: firing, severity: critical, message: 7 of the last 21 probes of shop failed}]}}
  - {at: 40m, expect: {alerts: [{alert_type: blackbox_probe_failed, state: resolved}]}}
- name: every tenth probe fails, which warns
  interval: 15s
  series:
    probe_success{node=shop}: 1x8 0 1x8 0 1x8 0 1x8 0 1x8 0 1x8 0 1x8 0
  timeline:
  - {at: 17m, expect: {alerts: [{alert_type: blackbox_probe_failed, state: firing, severity: warning}]}}
- name: one failure in a hundred does not fire
  interval: 15s
  series:
    probe_success{node=shop}: 0 1x98 0 1x98 0 1x98
  timeline:
  - {at: 70m, expect: {alerts: [], notifications: []}}
- name: an unbroken outage ends as soon as the site is back, and nothing follows
  interval: 15s
  series:
    probe_success{node=shop}: 1x3 0x19 1x70
  timeline:
  - {at: 3m, expect: {alerts: [{alert_type: blackbox_probe_failed, state: firing, message: the probe of shop fails}]}}
  - {at: 6m35s, expect: {alerts: [{alert_type: blackbox_probe_failed, state: resolved}]}}
  - {at: 20m, expect: {alerts: [], notifications: []}}
- name: a site that is down, then fails often, and is down again keeps its alert
  interval: 15s
  series:
    probe_success{node=shop}: 0x11 1 0x1 1 0x1 1 0x1 1 0x1 1 0x1 1 0x1 1 0x1 1 0x1 1 0x1 1 0x1 1 0x1 1 0x1 0x60
  timeline:
  - {at: 2m, expect: {alerts: [{alert_type: blackbox_probe_failed, state: firing, severity: critical}]}}
  - {at: 25m, expect: {alerts: []}}
- name: a site that is down for 20 seconds in every 80 pages once, until it is repaired
  interval: 10s
  series:
    probe_success{node=shop}: 1x59 0 0 1x5 0 0 1x5 0 0 1x5 0 0 1x5 0 0 1x5 0 0 1x5 0 0 1x5 0 0 1x5 0 0 1x5 0 0 1x5 1x120
  timeline:
  - {at: 15m, expect: {alerts: []}}
  - {at: 16m, expect: {alerts: [{alert_type: blackbox_probe_failed, state: firing, severity: critical}]}}
  - {at: 23m, expect: {alerts: []}}
  - {at: 42m, expect: {alerts: [{alert_type: blackbox_probe_failed, state: resolved}]}}
- name: a link that loses every fourth probe only warns
  interval: 10s
  series:
    probe_success{node=shop}: 1x59 0 1x2 0 1x2 0 1x2 0 1x2 0 1x2 0 1x2 0 1x2 0 1x2 0 1x2 0 1x2 0 1x2 0 1x2 0 1x2 0 1x2 0 1x2 0 1x2 1
  timeline:
  - {at: 20m, expect: {alerts: [{alert_type: blackbox_probe_failed, state: firing, severity: warning}]}}
