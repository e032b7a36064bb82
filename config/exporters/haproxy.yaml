# The exporter that is built into HAProxy.
# docs/reference/mappings.md explains the keys.

metric:
  haproxy_connections_percent:
    used: haproxy_process_current_connections
    total: haproxy_process_max_connections
