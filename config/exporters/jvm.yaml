# Java applications: jmx_exporter, the Prometheus client for Java, Micrometer, OpenTelemetry.
# docs/reference/mappings.md explains the keys.

programs:
  java:
    name: Java
    metrics: [jvm_memory_used_bytes, jvm_memory_bytes_used]
    ports: [8080/actuator/prometheus, 9404]

metric:
  # the names since version 1 of the Prometheus client, before it, and of OpenTelemetry. Under generational ZGC and Shenandoah,
  # both generations report the whole heap as their maximum.
  jvm_heap_percent:
    used: jvm_memory_used_bytes{area="heap"}? + jvm_memory_bytes_used{area="heap"}? + jvm_memory_used_bytes{jvm_memory_type="heap"}?
    total: >-
      jvm_memory_max_bytes{area="heap", id!~"(ZGC|Shenandoah) Young Gen.*"}? + jvm_memory_bytes_max{area="heap"}?
      + jvm_memory_limit_bytes{jvm_memory_type="heap", jvm_memory_pool_name!~"(ZGC|Shenandoah) Young Gen.*"}?

  # Without -XX:MaxMetaspaceSize, the maximum is -1 and there is no reading.
  jvm_metaspace_percent:
    used: >-
      jvm_memory_used_bytes{id="Metaspace"}? + jvm_memory_pool_used_bytes{pool="Metaspace"}? + jvm_memory_pool_bytes_used{pool="Metaspace"}?
      + jvm_memory_used_bytes{jvm_memory_pool_name="Metaspace"}?
    total: >-
      jvm_memory_max_bytes{id="Metaspace"}? + jvm_memory_pool_max_bytes{pool="Metaspace"}? + jvm_memory_pool_bytes_max{pool="Metaspace"}?
      + jvm_memory_limit_bytes{jvm_memory_pool_name="Metaspace"}?

  # The share of its time for which collections stop the application. Cycles run beside it.
  jvm_gc_pause_ratio:
    value: max(jvm_gc_pause_seconds_sum?, jvm_gc_collection_seconds_sum{gc!~".*(Cycles|Concurrent).*|ZGC"}?)

  jvm_descriptors_percent:
    used: process_files_open_files
    total: process_files_max_files

# These are Micrometer's names. A status 5xx pages as jvm_http_errors.
work:
  requests:
    succeeded: http_server_requests_seconds_count{status=~"[123].."}
    failed: http_server_requests_seconds_count{status=~"4.."} + hikaricp_connections_pending
    except: ['uri=~"/actuator.*|.*/(health|livez|readyz)(/.*)?"']
