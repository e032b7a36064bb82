# Plays ExESDB: the structs of its monitoring guide on PubSub instances, with TocsinForwarder subscribed to them.
# usage: elixir exesdb.exs URL
Code.require_file("pubsub.exs", __DIR__)

defmodule HealthMessages do
  defmodule ComponentHealth, do: defstruct([:component, :node, :status, :details, :last_check, :timestamp])
  defmodule ClusterHealth,
    do: defstruct([:status, :healthy_nodes, :total_nodes, :degraded_nodes, :unhealthy_nodes, :quorum_status, :timestamp])
  defmodule HealthCheck, do: defstruct([:check_name, :node, :result, :duration_ms, :details, :error, :timestamp])
end

defmodule MetricsMessages do
  defmodule PerformanceMetric, do: defstruct([:metric_name, :value, :unit, :node, :component, :tags, :timestamp])
  defmodule ThroughputMetric, do: defstruct([:operation, :count, :duration_ms, :rate_per_sec, :node, :timestamp])
  defmodule LatencyMetric, do: defstruct([:operation, :latency_ms, :percentile, :sample_count, :node, :timestamp])
  defmodule ResourceUsage,
    do: defstruct([:resource_type, :usage_percent, :total_available, :current_used, :node, :timestamp])
  defmodule MetricAlert,
    do: defstruct([:metric_name, :current_value, :threshold_value, :threshold_type, :severity, :node, :timestamp])
end

defmodule AlertMessages do
  defmodule SystemAlert, do: defstruct([:alert_type, :severity, :message, :context, :timestamp])
  defmodule AlertAck, do: defstruct([:alert_id, :acknowledged_by, :ack_message, :auto_ack, :timestamp])
end

defmodule DiagnosticsMessages do
  defmodule DebugTrace, do: defstruct([:component, :trace_type, :data, :node, :timestamp])
  defmodule PerformanceAnalysis,
    do: defstruct([:component, :analysis_type, :duration_ms, :results, :node, :timestamp])
  defmodule SystemState, do: defstruct([:snapshot_type, :state_data, :node, :timestamp])
end

defmodule ExESDB do
  def play(url) do
    # one instance starts after the forwarder
    [late | instances] = Keyword.keys(TocsinForwarder.topics()) |> Enum.reverse()
    start = fn name -> {:ok, _} = Registry.start_link(keys: :duplicate, name: name) end
    Enum.each(instances, start)
    {:ok, forwarder} = TocsinForwarder.start_link(url: url, cluster: "events")
    start.(late)

    now = DateTime.utc_now()
    node = :"store1@10.0.0.1"

    health = fn topic, message -> Phoenix.PubSub.broadcast(:ex_esdb_health, topic, {:unsecured_message, message}) end
    metric = fn topic, message -> Phoenix.PubSub.broadcast(:ex_esdb_metrics, topic, {:secure_message, <<1, 200>>, message}) end

    health.("component_health", {:component_health_updated, %HealthMessages.ComponentHealth{
      component: :store_worker, node: node, status: :unhealthy, last_check: now, timestamp: now,
      details: %{store_id: "main_store", memory_usage: 45.2, response_time_ms: 12, pid: self(), text: "a \"b\"\n"}}})
    health.("cluster_health", {:cluster_health_updated, %HealthMessages.ClusterHealth{
      status: :healthy, healthy_nodes: 3, total_nodes: 4, degraded_nodes: [:node2], unhealthy_nodes: [:node4],
      quorum_status: :available, timestamp: now}})
    health.("health_checks", {:health_check_completed, %HealthMessages.HealthCheck{
      check_name: :persistence_check, node: node, result: :pass, duration_ms: 150, details: %{stores_checked: 5}, timestamp: now}})
    metric.("throughput", {:throughput_metric, %MetricsMessages.ThroughputMetric{
      operation: :event_emission, count: 1250, duration_ms: 1000, rate_per_sec: 1250.0, node: node, timestamp: now}})
    metric.("latency", {:latency_metric, %MetricsMessages.LatencyMetric{
      operation: :persistence_write, latency_ms: 45.2, percentile: :p95, sample_count: 1000, node: node, timestamp: now}})
    metric.("resource_usage", {:resource_usage, %MetricsMessages.ResourceUsage{
      resource_type: :memory, usage_percent: 67.8, total_available: 8_589_934_592, current_used: 5_838_471_372, node: node,
      timestamp: now}})
    metric.("performance", {:metric_alert, %MetricsMessages.MetricAlert{
      metric_name: :memory_usage, current_value: 89.5, threshold_value: 85.0, threshold_type: :max, severity: :warning, node: node,
      timestamp: now}})
    metric.("performance", {:performance_metric, %MetricsMessages.PerformanceMetric{
      metric_name: :streams, value: 17, unit: "streams", component: :store, tags: %{store: :main}, node: node, timestamp: now}})
    Phoenix.PubSub.broadcast(:ex_esdb_alerts, "node_failure", {:system_alert, %AlertMessages.SystemAlert{
      alert_type: :node_failure, severity: :critical, message: "Node node2 has become unresponsive", timestamp: now,
      context: %{failed_node: :node2, cluster_size: 3, quorum_status: :available, estimated_recovery_time: "5-10 minutes"}}})
    Phoenix.PubSub.broadcast(:ex_esdb_alerts, "node_failure", {:alert_acked, %AlertMessages.AlertAck{alert_id: "a"}})

    # the topics of the late instance are subscribed within a second, one after the other
    missing = fn -> Enum.any?(TocsinForwarder.topics()[late], &(Registry.lookup(late, &1) == [])) end
    wait = fn wait -> if missing.(), do: (Process.sleep(50); wait.(wait)) end
    wait.(wait)
    diagnostic = fn topic, message -> Phoenix.PubSub.broadcast(late, topic, message) end
    diagnostic.("debug_trace", {:debug_trace, %DiagnosticsMessages.DebugTrace{
      component: :store_worker, trace_type: :performance_analysis, data: %{function_calls: 1250}, node: node, timestamp: now}})
    diagnostic.("performance_analysis", {:performance_analysis, %DiagnosticsMessages.PerformanceAnalysis{
      component: :persistence_worker, analysis_type: :bottleneck_detection, duration_ms: 5000, node: node, timestamp: now,
      results: %{bottlenecks: [:disk_io, :network_latency], performance_score: 78.5}}})
    diagnostic.("debug_trace", {:system_state, %DiagnosticsMessages.SystemState{
      snapshot_type: :memory_usage, node: node, timestamp: now,
      state_data: %{process_count: 1247, largest_processes: [%{pid: "#PID<0.123.0>", memory: 125_829_120}]}}})

    Wait.until_sent(forwarder)
    IO.puts("forwarded")
  end
end

ExESDB.play(hd(System.argv()))
