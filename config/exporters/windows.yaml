# windows_exporter: cpu, memory, disks and network become resource_usage, so the same rules apply as on Linux.
# docs/reference/mappings.md explains the keys.

programs:
  windows:
    name: Windows
    metrics: [windows_os_info, windows_cpu_time_total, windows_exporter_build_info]
    ports: [9182]

one_per_node: [windows_*]

resource_usage:
  # the modes interrupt and dpc are a part of privileged
  cpu:
    free: windows_cpu_time_total{mode="idle"}
    total: windows_cpu_time_total{mode=~"idle|privileged|user"}

  # what the exporter calls free includes the standby cache
  memory:
    free: windows_memory_physical_free_bytes
    total: windows_memory_physical_total_bytes

  # a volume without a letter is mostly the partition for booting or recovery, which is nearly full by nature
  disk:
    labels: {mount: volume}
    free: windows_logical_disk_free_bytes
    total: windows_logical_disk_size_bytes
    except: [volume=~"HarddiskVolume.*"]

  # the busier direction; the speed that a virtual card reports is no limit
  network:
    labels: {interface: nic}
    used: max(windows_net_bytes_received_total, windows_net_bytes_sent_total)
    total: windows_net_current_bandwidth_bytes{nic!~"(?i).*(virt|hyper.v|vmxnet|xen|tap|tun).*"}?
    active: windows_net_current_bandwidth_bytes

metric:
  windows_commit_percent:
    used: windows_memory_committed_bytes
    total: windows_memory_commit_limit

  # 0 if the page has no figure of memory, as with the default collectors of Grafana Alloy
  windows_memory_known_bytes:
    value: max(windows_memory_physical_total_bytes?, windows_os_visible_memory_bytes?)
    active: windows_os_info

  # the time of a request, with its wait in the queue
  windows_disk_request_seconds:
    labels: {mount: volume}
    value: windows_logical_disk_read_seconds_total + windows_logical_disk_write_seconds_total
    per: windows_logical_disk_reads_total + windows_logical_disk_writes_total

  # the exporter has had three names for it, and some versions have two of them
  windows_boot_time_seconds:
    value: max(windows_system_boot_time_timestamp?, windows_system_boot_time_timestamp_seconds?, windows_system_system_up_time?)

  # 1 or 0 for each service that starts automatically
  windows_automatic_service_running:
    labels: {name: name}
    value: windows_service_state{state="running"}
    active: windows_service_start_mode{start_mode="auto"}
    except:
      # these stop by themselves when their work is done
      - name=~"(?i)bits|cdpsvc|dosvc|gpsvc|mapsbroker|remoteregistry|shellhwdetection|sppsvc|trustedinstaller|usosvc|wbiosrvc|wuauserv"
      - name=~"(?i)appxsvc|camsvc|inventorysvc|msiserver|scardsvr|stisvc|tiledatamodelsvc|waasmedicsvc|wlidsvc|wmiapsrv"
      - name=~"(?i)(edgeupdate|gupdate|googleupdater|dbupdate|clr_optimization).*"
      # these belong to the session of a user
      - name=~"(?i).*(svc|service)_[0-9a-f]{5,}"
