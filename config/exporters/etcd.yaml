# etcd, which exports its metrics itself.
# docs/reference/mappings.md explains the keys.

metric:
  etcd_quota_percent:
    used: etcd_mvcc_db_total_size_in_bytes
    total: etcd_server_quota_backend_bytes
