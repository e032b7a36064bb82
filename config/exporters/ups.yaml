# Network UPS Tools: nut_exporter, whose names begin with network_ups_tools, and prometheus-nut-exporter, whose names begin with nut.
# docs/reference/mappings.md explains the keys.

programs:
  ups:
    name: NUT
    metrics: [network_ups_tools_ups_status, nut_ups_status]
    ports: [9199/ups_metrics]
    units: [nut-server.service]
    setup: run nut_exporter

metric:
  # A calibration (CAL) runs on the battery on purpose, until it is low.
  ups_battery_in_use:
    labels: {ups: ups}
    value: network_ups_tools_ups_status{flag="OB"}? + nut_ups_status{status="OB"}? - network_ups_tools_ups_status{flag="CAL"}?

  # 2 if it is both on battery and low. A battery is also low while it charges after an outage, and some models report LB for no reason.
  ups_battery_in_use_and_low:
    labels: {ups: ups}
    value: network_ups_tools_ups_status{flag=~"OB|LB"}? + nut_ups_status{status=~"OB|LB"}? - network_ups_tools_ups_status{flag="CAL"}?

  # In its economy mode (ECO), a UPS is on bypass by design.
  ups_bypassed_or_off:
    labels: {ups: ups}
    value: network_ups_tools_ups_status{flag=~"BYPASS|OFF"}? + nut_ups_status{status=~"BYPASS|OFF"}? - network_ups_tools_ups_status{flag="ECO"}?
