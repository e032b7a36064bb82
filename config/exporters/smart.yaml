# SMART: smartctl_exporter, and the script smartmon.sh, which writes a text file for node_exporter.
# docs/reference/mappings.md explains the keys.

programs:
  smart:
    name: SMART
    metrics: [smartctl_version, smartctl_device_smart_status, smartmon_device_smart_healthy]
    ports: [9633]

# replaced by the reading of the same name below
drop: [smartctl_device_smart_status]

# the exporter declares them as counters
gauges: [smartctl_device_critical_warning, smartctl_device_percentage_used]

metric:
  # Before version 0.14, the exporter reports 0 for a device without SMART, such as the volume of a RAID controller. That has
  # no temperature, and its exit status is below 8, with which smartctl says "disk failing". A disk that has stopped responding
  # looks the same, so neither gives a reading.
  # An NVMe drive counts as healthy if its only complaint, the warning 4, comes with the end of its rated endurance, for which there
  # is smart_worn. That sum is used - 99 - 1000 (warning - 4)², which is above 0 only then.
  smartctl_device_smart_status:
    labels: {device: device}
    value: >-
      max(smartctl_device_smart_status,
      smartctl_device_percentage_used? - 16099 + 8000 * smartctl_device_critical_warning?
      - 1000 * smartctl_device_critical_warning? * smartctl_device_critical_warning?)
    active: >-
      smartctl_device_smart_status + (8 * count(smartctl_device_smartctl_exit_status)?
      <= smartctl_device_smartctl_exit_status? + 8 * smartctl_device_temperature{temperature_type="current"}?)

  # The script also reports a disk without SMART, such as a virtual one, as not healthy.
  smart_healthy:
    labels: {device: disk, type: type}
    value: smartmon_device_smart_healthy
    active: smartmon_device_smart_enabled? + smartmon_device_info{type="nvme"}?
    # smartmon.py has the same names, but calls the disk "device"
    except: [device!=""]
