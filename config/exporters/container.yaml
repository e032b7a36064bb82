# cAdvisor, on its own or in a kubelet. Its series carry every label of a container, so these readings keep only those that name it.
# A series without a name is a slice of systemd, a whole pod or the machine.
# docs/reference/mappings.md explains the keys.

programs:
  containers:
    name: Docker
    metrics: [cadvisor_version_info, container_last_seen, container_memory_rss]
    ports: [8080]
    units: [docker.service, snap.docker.dockerd.service]
    setup: run cAdvisor at port 8080

metric:
  # The working set would count cached files too, which fill any limit and give way. A limit of 0 means none, and gives no reading.
  container_memory_percent:
    labels: {name: name, namespace: namespace, pod: pod, container: container}
    used: container_memory_rss
    total: container_spec_memory_limit_bytes
    except: [name=""]

  container_oom_kills_per_second:
    labels: {name: name, namespace: namespace, pod: pod, container: container}
    value: container_oom_events_total
    except: [name=""]

  # 1 if Docker's health check passes, and 0 while it fails or the container starts
  container_healthy:
    labels: {name: name}
    value: container_health_state
    except: [name=""]

  # by id, as a job that gets a new container of the same name for each run has not restarted. Before version 0.57 the time is that
  # of the creation, and only a label counts the restarts. So the two lowest bits of its last digit are added, which makes the value change.
  container_started_seconds:
    labels: {name: name, id: id}
    value: >-
      container_start_time_seconds + count(container_start_time_seconds{container_label_restartcount=~".*[13579]"})?
      + 2 * count(container_start_time_seconds{container_label_restartcount=~".*[2367]"})?
    except: [name=""]
