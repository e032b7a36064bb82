# node_exporter on FreeBSD, OpenBSD, NetBSD and DragonFly: what differs from node.yaml.
# docs/reference/mappings.md explains the keys.

programs:
  bsd:
    name: BSD
    metrics: [node_memory_size_bytes]
    replaces: node

resource_usage:
  # pages that are not in use give way, and so does the cache of ZFS down to its least size
  memory:
    free: >-
      max(node_memory_free_bytes + node_memory_inactive_bytes + node_memory_cache_bytes?,
      node_memory_free_bytes + node_memory_inactive_bytes + node_memory_cache_bytes?
      + node_zfs_arcstats_size_bytes? - node_zfs_arcstats_c_min_bytes?)
    total: node_memory_size_bytes
