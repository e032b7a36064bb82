# node_exporter on macOS: what differs from node.yaml.
# docs/reference/mappings.md explains the keys.

programs:
  macos:
    name: macOS
    metrics: [node_memory_internal_bytes]
    replaces: node

resource_usage:
  # "Memory Used" of the Activity Monitor
  memory:
    used: node_memory_internal_bytes - node_memory_purgeable_bytes + node_memory_wired_bytes + node_memory_compressed_bytes
    total: node_memory_total_bytes
