# node_exporter: file systems in memory. They all have the same device, so node.yaml cannot tell them apart.
# docs/reference/mappings.md explains the keys.

resource_usage:
  # Programs fail when one of these is full, so they are disks like any other.
  disk:
    labels: {mount: mountpoint}
    used: node_filesystem_size_bytes - node_filesystem_free_bytes
    free: node_filesystem_avail_bytes
    except:
      - fstype!="tmpfs"
      - mountpoint!~"/(tmp|run|var/tmp|var/log)"

metric:
  filesystem_inodes_percent:
    labels: {mount: mountpoint}
    free: node_filesystem_files_free
    total: node_filesystem_files
    except:
      - fstype!="tmpfs"
      - mountpoint!~"/(tmp|run|var/tmp|var/log)"

  # Any other may be a cache that is sized to fit, so it raises only a warning.
  tmpfs_percent:
    labels: {mount: mountpoint}
    free: node_filesystem_avail_bytes
    total: node_filesystem_size_bytes
    read_only: node_filesystem_readonly?
    except:
      - fstype!="tmpfs"
      - mountpoint=~"/(tmp|run|var/tmp|var/log)"
      # further views of /run, and what belongs to the kernel, a session, a unit or a container
      - mountpoint=~"/var/run|/dev|/(proc|sys|snap|var/snap)/.*|.*/run/.+"
      - mountpoint=~".*/(kubelet|docker|containerd|containers|lxc|lxd|incus)/.*"
