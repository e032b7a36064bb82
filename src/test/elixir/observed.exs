# Plays the answers and broadcasts of a cluster of ExESDB 0.11.0, with ex_esdb_gater 0.8.0, Khepri 0.17.2 and Ra 2.16.12.
# It cannot send alerts or fail a persistence cycle, so those follow its structs. JobsIT checks what Tocsin makes of them.
# usage: elixir observed.exs URL
Code.require_file("pubsub.exs", __DIR__)
Code.require_file("store.exs", __DIR__)
ExUnit.start()

# The process of the previous test may still be exiting, and holds its name until then.
defmodule TestName do
  def take(name) do
    former = Process.monitor(name)

    receive do
      {:DOWN, ^former, _, _, _} -> Process.register(self(), name)
    end
  end
end

Code.require_file("work.exs", __DIR__)

defmodule PollTest do
  use ExUnit.Case
  alias TocsinForwarder.Poller

  @down {:error, :nodedown}
  @no_leader [consistent_query: {:timeout, {:orders, :es2}}]

  # Polls a healthy store, and then at each of the seconds with its answers. Sums up the last poll.
  defp poll(steps) do
    {messages, problems, _} =
      for {second, answers} <- [{0, []} | steps], reduce: {[], [], Poller.new(stores: [:orders])} do
        {_, _, poller} ->
          Store.answers(answers)
          Poller.poll(poller, second * 1000)
      end

    %{
      store: Enum.find_value(messages, &(&1[:component] && (&1.details[:error] || &1.status))),
      quorum: Enum.find_value(messages, & &1[:quorum_status]),
      down: for(%{name: :exesdb_member_down} = one <- messages, into: %{}, do: {one.labels.member, one.value}),
      problems: Enum.map(problems, &elem(&1, 0))
    }
  end

  test "the leader names a killed member" do
    assert %{store: :healthy, quorum: :available, down: %{es2: 0, es3: 1}} = poll([{5, es3: @down}])
  end

  test "a leader without followers has lost the quorum, and accuses nobody" do
    alone = [es2: @down, es3: @down] ++ @no_leader
    assert poll([{5, alone}, {25, alone}]) == %{store: :healthy, quorum: :lost, down: %{}, problems: []}
  end

  test "an election is a lost quorum only if it lasts" do
    assert %{quorum: nil} = poll([{5, @no_leader}, {24, @no_leader}])
    assert %{quorum: nil} = poll([{5, @no_leader}, {10, []}, {25, @no_leader}])
    assert %{quorum: :lost} = poll([{5, @no_leader}, {25, @no_leader}])
  end

  test "a store that hangs is unhealthy, while the others keep the quorum" do
    hung = [{node(), :timeout}, members: {:timeout, {:orders, node()}}, consistent_query: {:ok, false, {:orders, :es2}}]

    assert %{store: "the store orders does not answer a read", quorum: :available} =
             poll([{5, [exists: {:error, :timeout}] ++ hung}, {25, [exists: :hangs] ++ hung}])
  end

  test "a member that has left is no longer down" do
    two = [members: {:ok, [orders: node(), orders: :es2], {:orders, node()}}]
    assert poll([{5, es3: @down}, {10, two}]).down[:es3] == 0
    assert poll([{10, two}, {70, two}]).down[:es3] == nil
  end

  test "a function that is missing is named, and is no fault of the store" do
    TestName.take(:orders)
    other = [exists: :undefined, consistent_query: :undefined]

    assert %{store: :healthy, quorum: :available, problems: [":khepri.exists/3", ":ra.consistent_query/3"]} =
             poll([{5, other}, {60, other}])
  end

  test "an invalid option is named" do
    assert_raise ArgumentError, ~r/poll_ms: expected an integer in 1..20000, found "5s"/, fn -> Poller.new(poll_ms: "5s") end
    assert_raise ArgumentError, ~r/host: expected true or false, found :no/, fn -> Poller.new(host: :no) end
  end
end

defmodule BroadcastTest do
  use ExUnit.Case
  import ExUnit.CaptureLog
  alias TocsinForwarder.Outbox

  defp broadcast(instance, topic, name, fields) do
    struct = Map.new([__struct__: Module.concat(ExESDBGater.Messages, name), node: node(), timestamp: DateTime.utc_now()] ++ fields)
    assert [_] = Phoenix.PubSub.broadcast(instance, topic, {:secure_message, "signature", {:event, struct}})
  end

  defp play_health do
    for {component, status} <- [emitter_pool: :unhealthy, emitter_worker: :unhealthy, cluster_node: :degraded, projector: :unhealthy] do
      broadcast(:ex_esdb_health, "orders:health", ComponentHealth, component: component, status: status, details: %{}, last_check: nil)
    end

    broadcast(:ex_esdb_health, "cluster:health", ClusterHealth,
      status: [:es2, :es3], healthy_nodes: [], total_nodes: :probe_cycle_degraded, unhealthy_nodes: [], quorum_status: :available)

    for reason <- [:shutdown, :badarg, :badarg, {:badmatch, 1}] do
      broadcast(:ex_esdb_lifecycle, "process_lifecycle", ProcessLifecycle, pid: self(), event: :emitter_worker_terminated, reason: reason)
    end
  end

  defp play_faults do
    for n <- 1..3 do
      broadcast(:ex_esdb_metrics, "persistence", PerformanceMetric,
        metric_name: :persistence_operation, value: 0, unit: "operations", component: :persistence,
        tags: %{stores_count: 1, duration_ms: 16 + n, success_count: 0, error_count: 1})

      # as old as after an hour without Tocsin
      broadcast(:ex_esdb_alerts, "store_failure", SystemAlert,
        alert_id: "a#{n}", severity: :error, category: :data, title: "Write failed after #{n}ms", description: "gone",
        source: "ExESDB", requires_ack: true, timestamp: DateTime.add(DateTime.utc_now(), -3600),
        metadata: %{<<255>> => <<200, 1>>, {1, 2} => [1 | 2], pid: self(), mixed: [{:a, 1}, 2]})
    end

    broadcast(:ex_esdb_alerts, "node_failure", SystemAlert,
      severity: :node_failure, category: :critical, title: "Node es4 disconnected",
      description: %{node: :es4, reason: [nodedown_reason: :connection_closed], store_id: :orders})

    broadcast(:ex_esdb_diagnostics, "diagnostics", DebugTrace, trace_id: "1", component: :store, operation: "slow_append", trace_data: %{a: 1})
  end

  test "broadcasts arrive, and each kind of invalid one is logged once" do
    for {instance, _} <- TocsinForwarder.topics(), do: start_supervised!({Registry, keys: :duplicate, name: instance})
    Store.answers(es3: {:error, :nodedown})
    TestName.take(:exesdb_system_orders)
    forwarder = start_supervised!({TocsinForwarder, url: hd(System.argv()), cluster: "observed"})

    log =
      capture_log(fn ->
        for percentile <- [:p42, :p43, :p50] do
          broadcast(:ex_esdb_metrics, "latency", LatencyMetric, operation: :append, latency_ms: 1, percentile: percentile, unknown: 1)
          broadcast(:ex_esdb_metrics, "performance", PerformanceMetric, value: 1)
        end

        play_health()
        play_faults()
        Wait.until_sent(forwarder)
      end)

    assert [[untranslated], [rejected]] = Regex.scan(~r/.*Tocsin.*/, log)
    assert untranslated =~ "PerformanceMetric cannot be forwarded to Tocsin: key :metric_name not found"
    assert rejected =~ ~r/latency.percentile: expected .* found "p42"/
  end

  # Answers one request with a status, and returns its body.
  defp answer(server, status) do
    {:ok, socket} = :gen_tcp.accept(server, 20_000)
    head = Stream.repeatedly(fn -> {:ok, _} = :gen_tcp.recv(socket, 0) end) |> Enum.take_while(&(&1 != {:ok, :http_eoh}))
    [size] = for {:ok, {:http_header, _, :"Content-Length", _, size}} <- head, do: String.to_integer(size)
    :ok = :inet.setopts(socket, packet: :raw)
    {:ok, body} = :gen_tcp.recv(socket, size)
    :ok = :gen_tcp.send(socket, "HTTP/1.1 #{status} Status\r\nlocation: /away\r\nconnection: close\r\ncontent-length: 0\r\n\r\n")
    :gen_tcp.close(socket)
    body
  end

  test "an alert is sent again after a 404 and a redirect" do
    {:ok, server} = :gen_tcp.listen(0, [:binary, ip: {127, 0, 0, 1}, packet: :http_bin, active: false])
    {:ok, port} = :inet.port(server)

    assert capture_log(fn ->
             forwarder = start_supervised!({TocsinForwarder, url: "http://127.0.0.1:#{port}"})
             send(forwarder, {:event, %{__struct__: SystemAlert, severity: :critical, title: "Write failed"}})
             Wait.until(fn -> answer(server, 404) =~ "Write failed" end)
             for status <- [302, 202], do: assert(answer(server, status) =~ "Write failed")
           end) =~ "trying again: {:status, 404}"
  end

  test "the gateway's figures are left out until it counts something" do
    groups = %{
      api_calls: %{total: 0, errors: 0, by_function: %{}},
      gateway_workers: %{assignments: 0, success_rate: 1.0},
      cluster_nodes: %{connected: [], total_events: 0},
      system: %{error: "Failed to collect system metrics"}
    }

    names = &for(one <- TocsinForwarder.Broadcasts.messages(:metrics_update, %{package: :gater, metrics: &1}, %{store: nil}), do: one.name)
    assert names.(groups) == []
    assert Enum.sort(names.(put_in(groups.api_calls.total, 7))) == ~w(gater_api_calls_errors gater_api_calls_total)
  end

  test "metrics do not push an alert out of a full outbox" do
    assert capture_log(fn ->
             {failed, outbox} = Outbox.new(3) |> Outbox.add(urgent: "alert") |> Outbox.replace_poll(["old"]) |> Outbox.take()
             outbox = outbox |> Outbox.put_back(failed) |> Outbox.add(for n <- 1..9, do: {:routine, "#{n}"})
             {batch, _} = outbox |> Outbox.replace_poll(["new"]) |> Outbox.take()
             assert Keyword.values(batch) == ~w(alert 8 9 new)
           end) =~ "7 messages for Tocsin were dropped"
  end
end
