description: a failed unit is a warning
cases:
- name: warns after two minutes, and resolves
  series:
    node_systemd_unit_state{node=n1, name=shop.service, state=failed}: 0x2 1x3 0x3
    node_systemd_unit_state{node=n1, name=shop.service, state=active}: 1x2 0x3 1x3
  timeline:
  - {at: 4m, expect: {alerts: []}}
  - {at: 6m, expect: {alerts: [{alert_type: unit_failed, state: firing, severity: warning, message: shop.service has failed}]}}
  - {at: 10m, expect: {alerts: [{alert_type: unit_failed, state: resolved}]}}
