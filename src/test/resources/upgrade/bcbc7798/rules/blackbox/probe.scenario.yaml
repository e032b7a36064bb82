description: a probe that keeps failing pages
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
