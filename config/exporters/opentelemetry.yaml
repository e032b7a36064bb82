# The receiver hostmetrics of the OpenTelemetry Collector.
# docs/reference/mappings.md explains the keys.

one_per_node: [system_*]

# what SDKs and the collector measure of themselves
background: [otel_*, otelcol_*]

drop:
  - system_cpu_time_seconds_total
  - system_cpu_utilization*

resource_usage:
  # only Linux counts the time of waiting for disks
  cpu:
    free: system_cpu_time_seconds_total{state="idle"} + system_cpu_time_seconds_total{state="wait"}?
    total: system_cpu_time_seconds_total

  # the limit is off by default: the other states count shared memory twice
  memory:
    used: system_memory_usage_bytes{state="used"}
    total: system_memory_limit_bytes

  disk:
    labels: {mount: mountpoint}
    used: system_filesystem_usage_bytes{state="used"}
    free: system_filesystem_usage_bytes{state="free"}
    one_per: device
    datasets: type="zfs"
    except:
      # Images are full by nature. On Linux other disks may be read-only just for the collector, as in a container.
      - mode="ro", device=~"/dev/(loop|sr)[0-9].*|/dev/mapper/(usr|vroot|.*verity.*)|.*@.*"
      - mode="ro", type!~"ext[234]|xfs|btrfs|zfs|f2fs|bcachefs"
      - type=~"tmpfs|ramfs|devtmpfs|squashfs|iso9660|overlay|nsfs|nfs4?|cifs|smb3"

  network:
    labels: {interface: device}
    used: max(system_network_io_bytes_total{direction="receive"}, system_network_io_bytes_total{direction="transmit"})
    except: [device="lo"]

# The figures that the rules in rules/linux/ read, for the same file systems as in linux.yaml.
metric:
  # The receiver has no flag for it, only the label "mode".
  filesystem_read_only:
    labels: {mount: mountpoint}
    value: count(system_filesystem_usage_bytes{state="used"}) - count(system_filesystem_usage_bytes{state="used", mode!="ro"})?
    one_per: device
    except:
      - type!~"ext[234]|xfs|btrfs|f2fs|bcachefs|jfs|vfat|gfs2|ocfs2"
      - mountpoint=~"/(boot|efi|usr)(/.*)?"

  filesystem_inodes_percent:
    labels: {mount: mountpoint}
    used: system_filesystem_inodes_usage{state="used"}
    free: system_filesystem_inodes_usage{state="free"}
    one_per: device
    except:
      - type!~"ext[234]|xfs|f2fs|ufs|ffs"
      - device=~"/dev/loop[0-9].*|/dev/mapper/(usr|vroot|.*verity.*)"
