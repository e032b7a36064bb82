# windows_exporter before 0.29, which reports memory in its collector "os": what differs from windows.yaml.
# The versions 0.29 and 0.30 have both names. The two totals in "active" then cancel out, and only windows.yaml applies.
# docs/reference/mappings.md explains the keys.

resource_usage:
  memory:
    free: windows_os_physical_memory_free_bytes
    total: windows_os_visible_memory_bytes
    active: windows_os_visible_memory_bytes - windows_memory_physical_total_bytes?

metric:
  windows_commit_percent:
    free: windows_os_virtual_memory_free_bytes
    total: windows_os_virtual_memory_bytes
    active: windows_os_visible_memory_bytes - windows_memory_physical_total_bytes?
