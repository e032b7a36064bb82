# redis_exporter, for Redis and Valkey.
# docs/reference/mappings.md explains the keys.

metric:
  redis_connections_percent:
    used: redis_connected_clients
    total: redis_config_maxclients
