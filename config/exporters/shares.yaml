# File systems of other hosts, as node_exporter and the OpenTelemetry Collector see them. rules/linux/shares.drl reads these.
# docs/reference/mappings.md explains the keys.

# The label "share" is what was mounted, such as nas:/export or //nas/office. Several mounts of it on one host give one reading.
metric:
  # An archive that is read-only and has never had room is full by nature.
  share_percent:
    labels: {share: device}
    used: node_filesystem_size_bytes? - node_filesystem_free_bytes? + system_filesystem_usage_bytes{state="used"}?
    free: node_filesystem_avail_bytes? + system_filesystem_usage_bytes{state="free"}?
    read_only: node_filesystem_readonly? + count(system_filesystem_usage_bytes{mode="ro"})?
    except:
      - fstype!~"nfs4?|cifs|smb3|smbfs|ceph|lustre|(fuse[.])?glusterfs", type!~"nfs4?|cifs|smb3|smbfs|ceph|lustre|(fuse[.])?glusterfs"

  # It tells whether two names mean one file system.
  share_size_bytes:
    labels: {share: device}
    value: >-
      highest(node_filesystem_size_bytes)? - highest(node_filesystem_free_bytes)? + highest(node_filesystem_avail_bytes)?
      + highest(system_filesystem_usage_bytes{state="used"})? + highest(system_filesystem_usage_bytes{state="free"})?
    except:
      - fstype!~"nfs4?|cifs|smb3|smbfs|ceph|lustre|(fuse[.])?glusterfs", type!~"nfs4?|cifs|smb3|smbfs|ceph|lustre|(fuse[.])?glusterfs"
