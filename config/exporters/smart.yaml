# SMART: the script smartmon.sh, which writes a text file for node_exporter. smartctl_exporter needs no mapping.
# docs/reference/mappings.md explains the keys.

metric:
  # The script also reports a disk without SMART, such as a virtual one, as not healthy.
  smart_healthy:
    labels: {device: disk, type: type}
    value: smartmon_device_smart_healthy
    active: smartmon_device_smart_enabled? + smartmon_device_info{type="nvme"}?
