# node_exporter: the figures that the rules in rules/linux/ read. node.yaml has cpu, memory, disks and network.
# docs/reference/mappings.md explains the keys.

metric:
  # A disk counts once, under its shortest mount point. Some systems make /boot, /usr or their image writable only during an upgrade.
  filesystem_read_only:
    labels: {mount: mountpoint}
    value: node_filesystem_readonly
    one_per: device
    except:
      - fstype!~"ext[234]|xfs|btrfs|f2fs|bcachefs|jfs|vfat|gfs2|ocfs2"
      - mountpoint=~"/(boot|efi|usr|sysroot|nix/store|media/root-ro)(/.*)?"

  # Recent exporters put the error into a label, so a failure would otherwise begin a new series.
  filesystem_unreadable:
    labels: {mount: mountpoint}
    value: node_filesystem_device_error
    one_per: device
    except:
      - fstype!~"ext[234]|xfs|btrfs|f2fs|bcachefs|jfs|vfat|gfs2|ocfs2|zfs|nfs4?|cifs|smb3|ceph|fuse[.]glusterfs"
      - device_error="permission denied"

  # Other file systems have no fixed number of inodes.
  filesystem_inodes_percent:
    labels: {mount: mountpoint}
    free: node_filesystem_files_free
    total: node_filesystem_files
    one_per: device
    except:
      - fstype!~"ext[234]|xfs|f2fs|ufs|ffs"
      - device=~"/dev/loop[0-9].*|/dev/mapper/(usr|vroot|.*verity.*)"

  conntrack_percent:
    used: node_nf_conntrack_entries
    total: node_nf_conntrack_entries_limit

  file_descriptors_percent:
    used: node_filefd_allocated
    total: node_filefd_maximum

  # Not only of node_exporter: most client libraries report the process that serves the page.
  process_descriptors_percent:
    used: process_open_fds
    total: process_max_fds

  # The time of a request, with its wait in the queue. Devices that are made of others would repeat the alert of their disk.
  disk_request_seconds:
    labels: {device: device}
    value: node_disk_read_time_seconds_total + node_disk_write_time_seconds_total
    per: node_disk_reads_completed_total + node_disk_writes_completed_total
    except: ['device=~"(bcache|dm-|drbd|fd|loop|md|ram|sr|zd|zram)[0-9].*"']

  # Jobs of the type oneshot are "activating" for as long as they work, and a console that is missing restarts for ever.
  systemd_services_starting:
    value: node_systemd_unit_state{state="activating", type=~"simple|exec|forking|notify.*|dbus", name!~".*getty.*"}

  btrfs_errors_per_second:
    labels: {device: device}
    value: node_btrfs_device_errors_total

  # Only ports that are named like hardware, which leaves out those of containers, VLANs and radios.
  link_errors_per_second:
    labels: {device: device}
    value: node_network_receive_errs_total + node_network_transmit_errs_total
    except: ['device!~"(en[opsdxPX]|eth|em|ib[ops]?|p)[0-9a-f][^.]*"']

  link_changes_per_second:
    labels: {device: device}
    value: node_network_carrier_changes_total
    except: ['device!~"(en[opsdxPX]|eth|em|ib[ops]?|p)[0-9a-f][^.]*"']
