description: a full share is one alert, however many hosts mount it
cases:
- name: two hosts mount an export of a server without an exporter, one of them twice
  scraped:
    node_filesystem_size_bytes{node=web1, device=nas:/export, fstype=nfs4, mountpoint=/mnt/a}: 1000x30
    node_filesystem_free_bytes{node=web1, device=nas:/export, fstype=nfs4, mountpoint=/mnt/a}: 500x4 100x4 10x4 500x9
    node_filesystem_avail_bytes{node=web1, device=nas:/export, fstype=nfs4, mountpoint=/mnt/a}: 500x4 100x4 10x4 500x9
    node_filesystem_size_bytes{node=web1, device=nas:/export, fstype=nfs4, mountpoint=/mnt/b}: 1000x30
    node_filesystem_free_bytes{node=web1, device=nas:/export, fstype=nfs4, mountpoint=/mnt/b}: 500x4 100x4 10x4 500x9
    node_filesystem_avail_bytes{node=web1, device=nas:/export, fstype=nfs4, mountpoint=/mnt/b}: 500x4 100x4 10x4 500x9
    node_filesystem_size_bytes{node=web2, device=nas:/export, fstype=nfs, mountpoint=/srv}: 1000x30
    node_filesystem_free_bytes{node=web2, device=nas:/export, fstype=nfs, mountpoint=/srv}: 500x4 100x4 10x4 500x9
    node_filesystem_avail_bytes{node=web2, device=nas:/export, fstype=nfs, mountpoint=/srv}: 500x4 100x4 10x4 500x9
  timeline:
  - {at: 6m, expect: {alerts: []}}
  - {at: 9m, expect: {alerts: [{alert_type: linux_share_full, node: null, severity: warning, message: "the share nas:/export is 90 % full"}]}}
  - {at: 13m, expect: {alerts: [{alert_type: linux_share_full, state: firing, severity: critical}]}}
  - {at: 14m, restart: true}
  - {at: 19m, expect: {alerts: [{alert_type: linux_share_full, state: resolved}]}}
- name: the folders of one file system are one alert, and another share of that server has its own
  scraped:
    node_filesystem_size_bytes{node=web1, device=//nas/ann, fstype=cifs, mountpoint=/home/ann}: 1000x30
    node_filesystem_free_bytes{node=web1, device=//nas/ann, fstype=cifs, mountpoint=/home/ann}: 10x30
    node_filesystem_avail_bytes{node=web1, device=//nas/ann, fstype=cifs, mountpoint=/home/ann}: 10x30
    node_filesystem_size_bytes{node=web2, device=//nas/bob, fstype=cifs, mountpoint=/home/bob}: 1000x30
    node_filesystem_free_bytes{node=web2, device=//nas/bob, fstype=cifs, mountpoint=/home/bob}: 10x30
    node_filesystem_avail_bytes{node=web2, device=//nas/bob, fstype=cifs, mountpoint=/home/bob}: 10x30
    node_filesystem_size_bytes{node=web2, device=//nas/scans, fstype=cifs, mountpoint=/scans}: 5000x30
    node_filesystem_free_bytes{node=web2, device=//nas/scans, fstype=cifs, mountpoint=/scans}: 50x30
    node_filesystem_avail_bytes{node=web2, device=//nas/scans, fstype=cifs, mountpoint=/scans}: 50x30
  timeline:
  - at: 5m
    expect:
      alerts:
      - {alert_type: linux_share_full, message: "the share //nas/ann is 99 % full"}
      - {alert_type: linux_share_full, message: "the share //nas/scans is 99 % full"}
- name: a share without an alert does not stand for one that is like it
  scraped:
    node_filesystem_size_bytes{node=web1, device=nas:/archive, fstype=nfs4, mountpoint=/archive}: 1000x30
    node_filesystem_free_bytes{node=web1, device=nas:/archive, fstype=nfs4, mountpoint=/archive}: 152x30
    node_filesystem_avail_bytes{node=web1, device=nas:/archive, fstype=nfs4, mountpoint=/archive}: 152x30
    node_filesystem_size_bytes{node=web1, device=nas:/data, fstype=nfs4, mountpoint=/data}: 1000x30
    node_filesystem_free_bytes{node=web1, device=nas:/data, fstype=nfs4, mountpoint=/data}: 145x30
    node_filesystem_avail_bytes{node=web1, device=nas:/data, fstype=nfs4, mountpoint=/data}: 145x30
  timeline:
  - {at: 5m, expect: {alerts: [{alert_type: linux_share_full, message: "the share nas:/data is 85.5 % full"}]}}
- name: a server with an exporter has the only alert, whether it is mounted by name or by address
  scraped:
    node_filesystem_size_bytes{node=nas, device=/dev/sdb, fstype=xfs, mountpoint=/export}: 1000x30
    node_filesystem_free_bytes{node=nas, device=/dev/sdb, fstype=xfs, mountpoint=/export}: 10x30
    node_filesystem_avail_bytes{node=nas, device=/dev/sdb, fstype=xfs, mountpoint=/export}: 10x30
    node_filesystem_size_bytes{node=web1, device=nas.example.org:/export, fstype=nfs4, mountpoint=/mnt}: 2000x30
    node_filesystem_free_bytes{node=web1, device=nas.example.org:/export, fstype=nfs4, mountpoint=/mnt}: 20x30
    node_filesystem_avail_bytes{node=web1, device=nas.example.org:/export, fstype=nfs4, mountpoint=/mnt}: 20x30
    node_filesystem_size_bytes{node=web2, device=10.0.0.5:/export, fstype=nfs4, mountpoint=/mnt}: 1000x30
    node_filesystem_free_bytes{node=web2, device=10.0.0.5:/export, fstype=nfs4, mountpoint=/mnt}: 10x30
    node_filesystem_avail_bytes{node=web2, device=10.0.0.5:/export, fstype=nfs4, mountpoint=/mnt}: 10x30
  timeline:
  - {at: 10m, expect: {alerts: [{alert_type: disk_usage, node: nas, severity: critical}]}}
- name: a full quota alerts although the disk of its server has room
  scraped:
    node_filesystem_size_bytes{node=nas, device=/dev/sdb, fstype=xfs, mountpoint=/export}: 9000x30
    node_filesystem_free_bytes{node=nas, device=/dev/sdb, fstype=xfs, mountpoint=/export}: 4000x30
    node_filesystem_avail_bytes{node=nas, device=/dev/sdb, fstype=xfs, mountpoint=/export}: 4000x30
    node_filesystem_size_bytes{node=web1, device=nas:/export/shop, fstype=nfs4, mountpoint=/mnt}: 1000x30
    node_filesystem_free_bytes{node=web1, device=nas:/export/shop, fstype=nfs4, mountpoint=/mnt}: 10x30
    node_filesystem_avail_bytes{node=web1, device=nas:/export/shop, fstype=nfs4, mountpoint=/mnt}: 10x30
  timeline:
  - {at: 5m, expect: {alerts: [{alert_type: linux_share_full, severity: critical}]}}
- name: a volume of Kubernetes has the only alert
  scraped:
    node_filesystem_size_bytes{node=k1, device=nas:/pvc-1, fstype=nfs4, mountpoint=/var/lib/kubelet/pods/1/volumes/a}: 1000x30
    node_filesystem_free_bytes{node=k1, device=nas:/pvc-1, fstype=nfs4, mountpoint=/var/lib/kubelet/pods/1/volumes/a}: 10x30
    node_filesystem_avail_bytes{node=k1, device=nas:/pvc-1, fstype=nfs4, mountpoint=/var/lib/kubelet/pods/1/volumes/a}: 10x30
    kubelet_volume_stats_used_bytes{node=k1, namespace=shop, persistentvolumeclaim=media}: 990x30
    kubelet_volume_stats_available_bytes{node=k1, namespace=shop, persistentvolumeclaim=media}: 10x30
  timeline:
  - {at: 10m, expect: {alerts: [{alert_type: kubernetes_volume_full, severity: critical}]}}
- name: a read-only archive is full by nature
  scraped:
    node_filesystem_size_bytes{node=web1, device=nas:/archive, fstype=nfs4, mountpoint=/mnt}: 1000x30
    node_filesystem_free_bytes{node=web1, device=nas:/archive, fstype=nfs4, mountpoint=/mnt}: 0x30
    node_filesystem_avail_bytes{node=web1, device=nas:/archive, fstype=nfs4, mountpoint=/mnt}: 0x30
    node_filesystem_readonly{node=web1, device=nas:/archive, fstype=nfs4, mountpoint=/mnt}: 1x30
  timeline:
  - {at: 10m, expect: {alerts: []}}
- name: the OpenTelemetry Collector sees shares too
  scraped:
    system_filesystem_usage_bytes{node=web1, device=nas:/export, type=nfs4, mode=rw, mountpoint=/mnt, state=used}: 900x10
    system_filesystem_usage_bytes{node=web1, device=nas:/export, type=nfs4, mode=rw, mountpoint=/mnt, state=free}: 100x10
  timeline:
  - {at: 5m, expect: {alerts: [{alert_type: linux_share_full, severity: warning}]}}
