# SMART: the script smartmon.py, which has the names of smartmon.sh with other labels.
# docs/reference/mappings.md explains the keys.

metric:
  # "disk" is 0, or the place of the disk behind a RAID controller.
  smart_healthy:
    labels: {device: device, disk: disk}
    value: smartmon_device_smart_healthy
    active: smartmon_device_smart_enabled
    except: [device=""]
