# node_exporter: cpu, memory, disks and network of a node become resource_usage, with the values that Tocsin's own
# collector has for the same node.
# docs/reference/mappings.md explains the keys.

programs:
  node:
    name: Linux
    metrics: [node_uname_info, node_exporter_build_info, node_cpu_seconds_total]
    ports: [9100]

one_per_node: [node_*]

# in the readings below, or of no use for alerts
drop:
  - node_cpu_*
  - node_schedstat_*
  - node_softnet_*
  - node_scrape_collector_*
  - node_network_address_assign_type
  - node_network_device_id
  - node_network_dormant
  - node_network_flags
  - node_network_iface_*
  - node_network_name_assign_type
  - node_network_net_dev_group
  - node_network_protocol_type
  - node_network_transmit_queue_length

resource_usage:
  # only Linux counts the time of waiting for disks
  cpu:
    free: node_cpu_seconds_total{mode="idle"} + node_cpu_seconds_total{mode="iowait"}?
    total: node_cpu_seconds_total

  # The cache of ZFS gives way down to its least size, though Linux counts it as used. Huge pages are set aside for the programs
  # that ask for them. An LXC guest sees both figures of its host, so what its own programs hold counts as used in any case.
  memory:
    free: max(node_memory_MemAvailable_bytes, node_memory_MemAvailable_bytes + node_zfs_arc_size? - node_zfs_arc_c_min?)
    total: node_memory_MemTotal_bytes - node_memory_HugePages_Total? * node_memory_Hugepagesize_bytes?
    used: node_memory_Active_anon_bytes? + node_memory_Inactive_anon_bytes?

  # what is free is what an ordinary user may still write
  disk:
    labels: {mount: mountpoint}
    used: node_filesystem_size_bytes - node_filesystem_free_bytes
    free: node_filesystem_avail_bytes
    # Images are full by nature. On Linux other disks may be read-only just for the exporter, as in a container.
    read_only: >-
      node_filesystem_readonly{device=~"/dev/(loop|sr)[0-9].*|/dev/mapper/(usr|vroot|.*verity.*)|composefs"}?
      + node_filesystem_readonly{fstype=~"apfs|hfs|ufs|ffs"}?
    one_per: device
    datasets: fstype="zfs"
    except:
      # in memory (see node-tmpfs.yaml), or full by nature
      - fstype=~"tmpfs|ramfs|devtmpfs|squashfs|iso9660|udf|cramfs|erofs|romfs|fuse[.](snapfuse|lxcfs|gvfsd-fuse|portal)"
      - fstype=~"fuse[.](squashfuse.*|fuseiso|archivemount|.*AppImage)"
      # the firmware of a QNAP NAS, and the images of Apple's simulators
      - device="/dev/md13", mountpoint="/mnt/ext"
      - mountpoint=~"/Library/Developer/CoreSimulator/.*"
      # of the kernel; an overlay is a disk as the root of a container only
      - fstype=~"autofs|binfmt_misc|bpf|cgroup2?|configfs|debugfs|devpts|efivarfs|fuse|fusectl|hugetlbfs|mqueue|nsfs", mountpoint!="/"
      - fstype=~"overlay|fuse[.]fuse-overlayfs|proc|pstore|rpc_pipefs|securityfs|selinuxfs|sysfs|tracefs", mountpoint!="/"
      # the same on BSD, and further views of a disk
      - fstype=~"cd9660|devfs|fdescfs|kernfs|linprocfs|linsysfs|mqueuefs|procfs|ptyfs"
      - fstype="nullfs", mountpoint!="/"
      - fstype="zfs", device=~".*@.*"
      # on other hosts (see shares.yaml)
      - fstype=~"afs|ceph|cifs|gfs2?|glusterfs|lustre|nfs4?|smb3|smbfs|fuse[.](ceph.*|glusterfs|rclone|s3fs|sshfs)"
      # folders that the host of a virtual machine shares with it
      - fstype=~"9p|drvfs|prl_fs|vboxsf|virtiofs|fuse[.]vmhgfs-fuse", mountpoint!="/"
      # single files in a container
      - mountpoint=~"/etc/(hosts|hostname|resolv[.]conf)"

  # the busier direction; a common speed is assumed for interfaces that report none or are no hardware
  network:
    labels: {interface: device}
    used: max(node_network_receive_bytes_total, node_network_transmit_bytes_total)
    total: node_network_speed_bytes{device!~"(br|cali|cni|docker|flannel|tap|tun|veth|virbr|vmbr|vnet|vxlan|wg).*"}?
    # Hardware has a name that Linux gives to cards or else the address of a manufacturer, and no address of a hypervisor.
    total_if: >-
      node_network_carrier{device=~"(en[a-zP]?|eth|em|ib[a-z]?|bond|team|usb|p)[0-9].*|enx.*"}?
      + node_network_info{device!~"(en[a-zP]?|eth|em|ib[a-z]?|bond|team|usb|p)[0-9].*|enx.*", address=~"(?!00:00:00).[048c](:..){5}"}?
      - node_network_info{address=~"(00:05:69|00:0c:29|00:50:56|00:15:5d|00:16:3e|00:1c:42|08:00:27|10:66:6a|52:54:00|bc:24:11):.*"}?
    active: node_network_carrier
    except: [device="lo"]
