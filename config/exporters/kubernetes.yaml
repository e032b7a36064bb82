# kube-state-metrics, and the volumes that a kubelet reports.
# docs/reference/mappings.md explains the keys.

programs:
  kubernetes:
    name: Kubernetes
    metrics: [kube_node_info, kube_pod_info, kube_deployment_spec_replicas]
    ports: [8080]

metric:
  # The share of the wanted pods that are not available. It is 0 for a workload that is scaled to zero.
  kubernetes_deployment_missing_percent:
    labels: {namespace: namespace, deployment: deployment}
    used: kube_deployment_spec_replicas - kube_deployment_status_replicas_available
    free: max(kube_deployment_status_replicas_available, 1 - kube_deployment_spec_replicas)
  kubernetes_statefulset_missing_percent:
    labels: {namespace: namespace, statefulset: statefulset}
    used: kube_statefulset_replicas - kube_statefulset_status_replicas_ready
    free: max(kube_statefulset_status_replicas_ready, 1 - kube_statefulset_replicas)
  kubernetes_daemonset_missing_percent:
    labels: {namespace: namespace, daemonset: daemonset}
    used: kube_daemonset_status_desired_number_scheduled - kube_daemonset_status_number_ready
    free: max(kube_daemonset_status_number_ready, 1 - kube_daemonset_status_desired_number_scheduled)

  # Recent versions put the reason into a label, so each change would otherwise begin a new series.
  kubernetes_rollout_expired:
    labels: {namespace: namespace, deployment: deployment}
    value: kube_deployment_status_condition{condition="Progressing", status="false"} - kube_deployment_spec_paused?

  # Above 0 while a container restarts or waits for its next attempt.
  kubernetes_pod_restarts:
    labels: {namespace: namespace, pod: pod}
    value: >-
      kube_pod_container_status_restarts_total + kube_pod_container_status_waiting_reason{reason="CrashLoopBackOff"}?
      + kube_pod_init_container_status_waiting_reason{reason="CrashLoopBackOff"}?

  # 1 for a pod that should be ready and is not. That leaves out pods that have ended, were evicted, are being deleted or belong to
  # a job, and those that keep crashing, which have an alert of their own.
  kubernetes_pod_unready:
    labels: {namespace: namespace, pod: pod}
    value: >-
      kube_pod_status_phase{phase=~"Pending|Running|Unknown"} - kube_pod_status_ready{condition="true"}?
      - count(kube_pod_deletion_timestamp)? - kube_pod_owner{owner_kind="Job"}?
      - kube_pod_container_status_waiting_reason{reason="CrashLoopBackOff"}?
      - kube_pod_init_container_status_waiting_reason{reason="CrashLoopBackOff"}?

  # Kubernetes keeps the failed job of a CronJob after later ones have succeeded, so those are left to the next reading.
  kubernetes_single_job_failed:
    labels: {namespace: namespace, job_name: job_name}
    value: kube_job_failed{condition="true"} - kube_job_owner{owner_kind="CronJob"}?

  # 0 if the last run has ended without success. There is no reading during a run, so an alert stays open until one succeeds.
  # The last figure is for old exporters, which report no success at all. They have no label "timezone" either.
  kubernetes_cronjob_in_order:
    labels: {namespace: namespace, cronjob: cronjob}
    value: >-
      max(1 + kube_cronjob_status_last_successful_time? - kube_cronjob_status_last_schedule_time,
      kube_cronjob_status_active, kube_cronjob_spec_suspend?,
      1 - count(kube_cronjob_status_last_successful_time)? - count(kube_cronjob_info{timezone!=""})?)
    active: kube_cronjob_status_active - 1

  # A node that somebody has cordoned may be switched off.
  kubernetes_node_unready:
    value: 1 - kube_node_status_condition{condition="Ready", status="true"} - kube_node_spec_unschedulable?

  kubernetes_volume_percent:
    labels: {namespace: namespace, persistentvolumeclaim: persistentvolumeclaim}
    used: kubelet_volume_stats_used_bytes
    free: kubelet_volume_stats_available_bytes
