# node_exporter: the figures that the rules in rules/linux/ read. node.yaml has cpu, memory, disks and network.
# docs/reference/mappings.md explains the keys.

metric:
  # A disk counts once, under its shortest mount point. Some systems make /boot and /usr writable only during an upgrade.
  filesystem_read_only:
    labels: {mount: mountpoint}
    value: node_filesystem_readonly
    one_per: device
    except:
      - fstype!~"ext[234]|xfs|btrfs|f2fs|bcachefs|jfs|vfat|gfs2|ocfs2"
      - mountpoint=~"/(boot|efi|usr)(/.*)?"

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
