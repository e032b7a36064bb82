# apache_exporter.
# docs/reference/mappings.md explains the keys.

programs:
  apache:
    name: Apache
    metrics: [apache_up]
    ports: [9117]
    units: [apache2.service, httpd.service]
    package: prometheus-apache-exporter

metric:
  # The scoreboard has a slot for each of MaxRequestWorkers. Busy against idle workers would ignore those that Apache can still start.
  apache_workers_percent:
    used: apache_scoreboard{state!~"idle|open_slot"}
    total: apache_scoreboard

  # Without health checks, a member that has failed once keeps its error until the next request, so an idle balancer gives no reading.
  apache_failed_members_percent:
    labels: {balancer: balancer}
    used: count(apache_proxy_balancer_status{status=~".*(Err|HcFl).*"})?
    total: count(apache_proxy_balancer_status)
    active: apache_proxy_balancer_accesses_total + count(apache_proxy_balancer_status{status=~".*HcFl.*"})?
    except:
      - status=~".*(Dis|Stop|Drn).*"
