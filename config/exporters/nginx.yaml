# nginx-prometheus-exporter.
# docs/reference/mappings.md explains the keys.

programs:
  nginx:
    name: nginx
    metrics: [nginx_up]
    ports: [9113]
    units: [nginx.service]
    package: prometheus-nginx-exporter

# for sources that do not declare types, such as remote write 1.0
counters: [nginx_connections_accepted, nginx_connections_handled]

health_check:
  nginx:
    value: nginx_up

metric:
  # connections that nginx accepted and could not serve
  nginx_connections_dropped_per_second:
    value: nginx_connections_accepted - nginx_connections_handled
