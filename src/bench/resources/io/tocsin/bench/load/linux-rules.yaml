# Tocsin's default alerts for Linux in PromQL, with the same names, limits, windows and holds. The peers get only the conditions
# that raise an alert. They are spared hysteresis, causes, outages and the rules for other programs, which Tocsin runs too.

- alert: node_failure
  expr: up == 0
  for: 1m
  labels: {severity: critical}

- alert: cpu_usage
  expr: 1 - avg without (cpu) (sum without (mode) (rate(node_cpu_seconds_total{mode=~"idle|iowait"}[1m]))) > 0.9
  for: 90m
  labels: {severity: warning}

- alert: cpu_usage
  expr: 1 - avg without (cpu) (sum without (mode) (rate(node_cpu_seconds_total{mode=~"idle|iowait"}[1m]))) >= 0.97
  for: 5m
  labels: {severity: info}

- alert: memory_usage
  expr: 1 - node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes > 0.85
  for: 30s
  labels: {severity: warning}

- alert: memory_usage
  expr: 1 - node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes >= 0.95
  for: 30s
  labels: {severity: critical}

- alert: disk_usage
  expr: >-
    1 - node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs|squashfs|overlay|nfs4?|cifs"} / (node_filesystem_size_bytes -
    node_filesystem_free_bytes + node_filesystem_avail_bytes) > 0.85
  for: 1m
  labels: {severity: warning}

- alert: disk_usage
  expr: >-
    1 - node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs|squashfs|overlay|nfs4?|cifs"} / (node_filesystem_size_bytes -
    node_filesystem_free_bytes + node_filesystem_avail_bytes) >= 0.95
  for: 1m
  labels: {severity: critical}

- alert: disk_full
  expr: >-
    predict_linear(node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs|squashfs|overlay|nfs4?|cifs"}[5m], 14400) < 0 and
    node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.5
  for: 5m
  labels: {severity: warning}

- alert: disk_full
  expr: >-
    predict_linear(node_filesystem_avail_bytes{fstype!~"tmpfs|ramfs|squashfs|overlay|nfs4?|cifs"}[5m], 3600) < 0 and
    node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.2
  for: 5m
  labels: {severity: critical}

- alert: network_usage
  expr: >-
    rate(node_network_receive_bytes_total{device=~"(en[opsdxPX]|eth|em|ib[ops]?|p)[0-9a-f][^.]*"}[1m]) /
    node_network_speed_bytes > 0.8 or
    rate(node_network_transmit_bytes_total{device=~"(en[opsdxPX]|eth|em|ib[ops]?|p)[0-9a-f][^.]*"}[1m]) /
    node_network_speed_bytes > 0.8
  for: 5m
  labels: {severity: warning}

- alert: linux_bond_degraded
  expr: node_bonding_active < node_bonding_slaves
  for: 2m
  labels: {severity: warning}

- alert: linux_btrfs_errors
  expr: increase(node_btrfs_device_errors_total[30m]) > 0
  labels: {severity: warning}

- alert: linux_clock
  expr: node_timex_sync_status == 0 unless node_timex_maxerror_seconds < 16
  for: 10m
  labels: {severity: warning}

- alert: linux_conntrack
  expr: node_nf_conntrack_entries / node_nf_conntrack_entries_limit > 0.8
  for: 5m
  labels: {severity: warning}

- alert: linux_conntrack
  expr: node_nf_conntrack_entries / node_nf_conntrack_entries_limit > 0.98
  for: 1m
  labels: {severity: critical}

- alert: linux_descriptors
  expr: node_filefd_allocated / node_filefd_maximum > 0.8
  for: 5m
  labels: {severity: warning}

- alert: linux_descriptors
  expr: node_filefd_allocated / node_filefd_maximum > 0.98
  for: 1m
  labels: {severity: critical}

- alert: linux_inodes
  expr: 1 - node_filesystem_files_free{fstype=~"ext[234]|xfs|f2fs"} / node_filesystem_files > 0.9
  for: 5m
  labels: {severity: warning}

- alert: linux_inodes
  expr: 1 - node_filesystem_files_free{fstype=~"ext[234]|xfs|f2fs"} / node_filesystem_files > 0.98
  for: 1m
  labels: {severity: critical}

- alert: linux_disk_slow
  expr: >-
    (rate(node_disk_read_time_seconds_total{device!~"(bcache|dm-|drbd|fd|loop|md|ram|sr|zd|zram)[0-9].*"}[1m]) +
    rate(node_disk_write_time_seconds_total{device!~"(bcache|dm-|drbd|fd|loop|md|ram|sr|zd|zram)[0-9].*"}[1m])) /
    (rate(node_disk_reads_completed_total{device!~"(bcache|dm-|drbd|fd|loop|md|ram|sr|zd|zram)[0-9].*"}[1m]) +
    rate(node_disk_writes_completed_total{device!~"(bcache|dm-|drbd|fd|loop|md|ram|sr|zd|zram)[0-9].*"}[1m])) > 1
  for: 5m
  labels: {severity: warning}

- alert: linux_disk_stuck
  expr: >-
    node_disk_io_now{device!~"(bcache|dm-|drbd|fd|loop|md|ram|sr|zd|zram)[0-9].*"} > 0 and
    (rate(node_disk_reads_completed_total{device!~"(bcache|dm-|drbd|fd|loop|md|ram|sr|zd|zram)[0-9].*"}[1m]) +
    rate(node_disk_writes_completed_total{device!~"(bcache|dm-|drbd|fd|loop|md|ram|sr|zd|zram)[0-9].*"}[1m])) == 0 and on
    (instance) node_procs_blocked > 0
  for: 5m
  labels: {severity: critical}

- alert: linux_ext4_errors
  expr: node_ext4_errors > 0
  for: 1m
  labels: {severity: critical}

- alert: linux_filesystem_read_only
  expr: >-
    node_filesystem_readonly{fstype!~"tmpfs|ramfs|squashfs|overlay|nfs4?|cifs"} > 0 and
    min_over_time(node_filesystem_readonly[1h]) == 0
  for: 1m
  labels: {severity: critical}

- alert: linux_filesystem_unreadable
  expr: node_filesystem_device_error > 0 and min_over_time(node_filesystem_device_error[1h]) == 0
  for: 2m
  labels: {severity: critical}

- alert: linux_link_down
  expr: >-
    node_network_carrier == 0 and
    max_over_time(node_network_carrier{device=~"(en[opsdxPX]|eth|em|ib[ops]?|p)[0-9a-f][^.]*"}[1h]) == 1
  for: 2m
  labels: {severity: warning}

- alert: linux_link_errors
  expr: >-
    rate(node_network_receive_errs_total{device=~"(en[opsdxPX]|eth|em|ib[ops]?|p)[0-9a-f][^.]*"}[1m]) +
    rate(node_network_transmit_errs_total{device=~"(en[opsdxPX]|eth|em|ib[ops]?|p)[0-9a-f][^.]*"}[1m]) > 5
  for: 5m
  labels: {severity: warning}

- alert: linux_link_flapping
  expr: increase(node_network_carrier_changes_total{device=~"(en[opsdxPX]|eth|em|ib[ops]?|p)[0-9a-f][^.]*"}[5m]) > 3
  for: 10m
  labels: {severity: warning}

- alert: linux_memory_errors
  expr: increase(node_edac_uncorrectable_errors_total[30m]) > 0
  labels: {severity: warning}

- alert: linux_memory_pressure
  expr: rate(node_pressure_memory_stalled_seconds_total[1m]) > 0.25
  for: 5m
  labels: {severity: warning}

- alert: linux_multipath_degraded
  expr: node_dmmultipath_device_paths_failed > 0
  for: 5m
  labels: {severity: warning}

- alert: linux_oom_kill
  expr: increase(node_vmstat_oom_kill[30m]) > 0
  labels: {severity: warning}

- alert: linux_process_descriptors
  expr: process_open_fds / process_max_fds > 0.85
  for: 5m
  labels: {severity: warning}

- alert: linux_raid_degraded
  expr: node_md_disks_required > ignoring (state) node_md_disks{state="active"}
  for: 1m
  labels: {severity: critical}

- alert: linux_raid_degraded
  expr: node_md_disks{state="failed"} > 0 or node_md_disks < max_over_time(node_md_disks{state="active"}[1d])
  for: 2m
  labels: {severity: warning}

- alert: linux_raid_gone
  expr: (max_over_time(node_md_disks_required[1h]) > 0 unless node_md_disks_required > 0) and on (instance) up == 1
  for: 2m
  labels: {severity: warning}

- alert: linux_rebooted
  expr: time() - node_boot_time_seconds < 600
  labels: {severity: info}

- alert: linux_tmpfs_full
  expr: 1 - node_filesystem_avail_bytes{fstype="tmpfs"} / node_filesystem_size_bytes{fstype="tmpfs"} > 0.95
  for: 5m
  labels: {severity: warning}

- alert: linux_share_full
  expr: max by (device) (1 - node_filesystem_avail_bytes{fstype=~"nfs4?|cifs|smb3"} / node_filesystem_size_bytes) > 0.85
  for: 2m
  labels: {severity: warning}

- alert: linux_share_full
  expr: max by (device) (1 - node_filesystem_avail_bytes{fstype=~"nfs4?|cifs|smb3"} / node_filesystem_size_bytes) >= 0.95
  for: 2m
  labels: {severity: critical}

- alert: linux_zfs_pool
  expr: node_zfs_zpool_state{state!="online"} == 1
  for: 1m
  labels: {severity: critical}

- alert: linux_zfs_pool_gone
  expr: (max_over_time(node_zfs_zpool_state[1h]) == 1 unless node_zfs_zpool_state) and on (instance) up == 1
  for: 2m
  labels: {severity: warning}

- alert: unit_failed
  expr: node_systemd_unit_state{state="failed"} == 1
  for: 2m
  labels: {severity: warning}

- alert: unit_restarting
  expr: increase(node_systemd_service_restart_total{name!~".*getty.*"}[5m]) > 1
  for: 10m
  labels: {severity: warning}
