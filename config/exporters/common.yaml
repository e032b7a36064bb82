# What many exporters have in common.
# docs/reference/mappings.md explains the keys.

drop:
  - "*_created"
  - "*exporter_build_info"
  - go_build_info
  - go_info
  - go_memstats_*
  - go_sched_*
  - process_virtual_memory_*
  - promhttp_*
  - scrape_*

# Operations that no caller waits for, and servers whose slowest requests are slow by design.
background:
  - go_*
  - jvm_*
  - process_*
  - "*_gc_*"
  - alertmanager_*
  - apiserver_*
  - controller_runtime_*
  - etcd_*
  - kubelet_*
  - prometheus_*
  - rest_client_*
  - scheduler_*
  - storage_operation_*
  - workqueue_*

# These have a label "node" or "cluster" of their own. Tocsin sees that when it scrapes them, but not when a Prometheus passes them on.
own_node:
  - consul_catalog_service_node_healthy
  - consul_health_*
  - elasticsearch_*
  - haproxy_process_node
  - node_buddyinfo_*
  - node_memory_numa_*
  - node_zoneinfo_*
  - opensearch_*
  - pve_*
own_cluster:
  - elasticsearch_*
  - opensearch_*

# A Prometheus that forwards its samples reports which of its targets answer.
health_check:
  scrape:
    value: up
