# prometheus-pve-exporter.
# docs/reference/mappings.md explains the keys.

programs:
  proxmox:
    name: Proxmox
    metrics: [pve_up]
    ports: [9221/pve]
    units: [pvedaemon.service]
    setup: run prometheus-pve-exporter

metric:
  # 1 for a guest that should run and does not. A backup or a migration locks its guest, and HA has alerts of its own.
  proxmox_guest_missing:
    labels: {id: id}
    value: >-
      pve_onboot_status - pve_up - pve_guest_info{template="1"}? - pve_lock_state?
      - pve_ha_state{state!="started"}?
    except:
      - id!~"(qemu|lxc)/.*"

  # 0 for a node that is offline, unless somebody has put it into maintenance.
  proxmox_node_accounted_for:
    labels: {id: id}
    value: pve_up + pve_ha_state{state="maintenance"}?
    except:
      - id!~"node/.*"

  # Proxmox does not know how full the disk of a virtual machine is.
  proxmox_storage_percent:
    labels: {id: id}
    used: pve_disk_usage_bytes
    total: pve_disk_size_bytes
    except:
      - id!~"(storage|lxc)/.*"
