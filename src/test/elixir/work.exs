# What the forwarder says about the work of a store: writes, subscriptions and the host. observed.exs runs these tests.
defmodule WorkTest do
  use ExUnit.Case
  alias TocsinForwarder.Poller

  setup do
    TestName.take(:exesdb_system_orders)
    :ok
  end

  # Polls every five seconds, with the next answers each time. Returns the messages and problems of each poll.
  defp polls(steps, options \\ [host: false]) do
    {results, _} =
      steps
      |> Enum.with_index()
      |> Enum.map_reduce(%{Poller.new(options) | client_timeout_ms: 1_000}, fn {answers, step}, poller ->
        Store.answers(if is_function(answers), do: answers.(), else: answers)
        {messages, problems, poller} = Poller.poll(poller, step * 5_000)
        {%{messages: messages, problems: Enum.map(problems, &elem(&1, 1))}, poller}
      end)

    results
  end

  defp figures(polls, name), do: for(poll <- polls, do: Enum.find_value(poll.messages, &(&1[:name] == name && &1.value)))
  defp by(poll, name, label), do: for(%{name: ^name} = one <- poll.messages, into: %{}, do: {one.labels[label], one.value})
  defp snapshots(poll), do: for(%{type: "system_state", state_data: data} <- poll.messages, do: data)
  defp log(last, written, committed), do: [key_metrics: Store.log(last, written, committed)]

  defp process(waiting \\ 0) do
    pid = start_supervised!({Task, fn -> Process.sleep(:infinity) end}, id: make_ref())
    for _ <- 1..waiting//1, do: send(pid, {:events, ["secret"]})
    pid
  end

  defp emitter(subscriber \\ nil), do: start_supervised!({Agent, fn -> %{subscriber: subscriber} end}, id: make_ref())

  defp exited do
    {pid, ref} = spawn_monitor(fn -> :ok end)
    assert_receive {:DOWN, ^ref, _, _, _}, 60_000
    pid
  end

  defp subscription(name, subscriber), do: %{type: :by_stream, selector: "$s1", start_from: 0, subscription_name: name, subscriber: subscriber}

  test "a write-ahead log that hangs stalls the commits, and entries that only pass through do not" do
    polls = polls([log(353, 352, 350), log(357, 353, 353), log(357, 353, 353), log(357, 357, 357)])
    assert figures(polls, :exesdb_commits_stalled) == [nil, 0, 1, 0]
    assert figures(polls, :exesdb_log_stalled) == [nil, 0, 1, 0]
    assert for(poll <- polls, %{type: "cluster_health"} = one <- poll.messages, do: one.status) == ~w(healthy healthy degraded healthy)a
  end

  test "only the leader says that commits stall, and its own log may be written" do
    stalled = log(357, 357, 353)
    polls = polls([stalled, stalled, [consistent_query: {:ok, false, {:orders, :es2}}] ++ stalled])
    assert figures(polls, :exesdb_commits_stalled) == [nil, 1, 0]
    assert figures(polls, :exesdb_log_stalled) == [nil, 0, 0]
  end

  test "rates are metrics, which no rule on throughput reads, and an idle store has no commit latency" do
    busy = [streams: %{"s0" => 100_020}] ++ log(100_050, 100_050, 100_050)
    polls = polls([[], busy, busy, [streams: %{}] ++ log(100_051, 100_051, 100_051)])
    assert figures(polls, :exesdb_events_per_second) == [nil, 20_000.0, 0.0, nil]
    assert figures(polls, :exesdb_commits_per_second) == [nil, 20_000.0, 0.0, 0.2]
    assert figures(polls, :exesdb_commit_ms) == [nil, 1, nil, 1]
    refute Enum.any?(polls, fn poll -> Enum.any?(poll.messages, &(&1.type in ~w(throughput system_state))) end)
  end

  test "the events of very many streams are not counted, and the log says so" do
    many = [streams: Map.new(1..2_001, &{&1, 100})]
    polls = polls([many, many])
    assert figures(polls, :exesdb_events_per_second) == [nil, nil]
    assert figures(polls, :exesdb_streams) == [2_001, 2_001]
    assert hd(polls).problems == ["orders has more than 2000 streams, so Tocsin gets its commits but not its events"]
  end

  test "without a quorum, a member reports its commit index only if that has not fallen" do
    alone = [es2: {:error, :nodedown}, es3: {:error, :nodedown}]
    assert figures(polls([alone, [], alone, alone ++ log(50, 50, 44)]), :exesdb_commit_index) == [nil, 50, 50, nil]
  end

  test "a Ra without key_metrics costs only those readings" do
    [_, poll] = polls([[key_metrics: :undefined], [key_metrics: :undefined]])
    assert poll.problems == ["this version lacks :ra.key_metrics/1, so Tocsin gets fewer readings"]
    assert figures([poll], :exesdb_commits_stalled) == [nil]
    assert figures([poll], :exesdb_events_per_second) == [0.0]
  end

  test "an answer of an unknown form, and a data folder that is gone, are logged and leave the other readings" do
    [poll] = polls([[streams: %{"s0" => :many}, data_dir: ~c"/no/such/folder"]], [])
    assert ["df says " <> said, "TocsinForwarder.Writes has failed with ArithmeticError" <> _] = poll.problems
    assert said =~ "/no/such/folder"
    assert figures([poll], :exesdb_quorum) == [1]
  end

  test "a gateway worker that hangs gets one request, however long it hangs" do
    supervisor = start_supervised!({PartitionSupervisor, child_spec: GatewayWorker, name: :exesdb_gatewayworkers_orders, partitions: 2})
    [{_, worker, _, _}, _] = Supervisor.which_children(supervisor)

    suspend = fn ->
      :sys.suspend(worker)
      []
    end

    resume = fn ->
      assert {:messages, [{_, {caller, _}, _}]} = Process.info(worker, :messages)
      :sys.resume(worker)
      Wait.until(fn -> not Process.alive?(caller) end)
      []
    end

    polls = polls([[], suspend, [], [], resume])
    assert figures(polls, :exesdb_gateway_stalled) == [0, 1, 1, 1, 0]
    assert is_float(hd(figures(polls, :exesdb_gateway_read_ms)))
  end

  test "each subscription is alive, without an emitter or without its subscriber, and has its waiting events" do
    subscriptions = [
      subscription("billing", exited()),
      subscription("audit", process()),
      subscription("mail", process(302)),
      %{subscription("mail", exited()) | selector: "$s2"},
      subscription("transient", nil),
      subscription("all-events", nil)
    ]

    [poll] = polls([[subscriptions: subscriptions, emitters: %{"mail" => [process(3)], "transient" => [emitter()]}]])
    assert by(poll, :exesdb_subscription_state, :subscription) == %{"billing" => 2, "audit" => 1, "mail" => 0, "transient $s1" => 0}
    assert %{"mail" => 305, "audit" => 0} = by(poll, :exesdb_subscription_waiting, :subscription)
    assert by(poll, :exesdb_subscriptions, :state) == %{alive: 2, dead: 2}
  end

  test "an emitter that keeps a former subscriber does not count, whether it is idle or stops its pool" do
    # the pool agrees to stop, and then waits for the emitter that has asked
    pool = spawn_link(fn -> receive do: ({:system, from, _} -> (GenServer.reply(from, :ok); Process.sleep(:infinity))) end)
    stopping = start_supervised!({Task, fn -> Supervisor.stop(pool) end})
    Wait.until(fn -> match?({_, {:proc_lib, :stop, _}}, Process.info(stopping, :current_function)) end)

    subscriptions = for name <- ~w(billing audit mail), do: subscription(name, self())
    emitters = %{"billing" => [emitter(exited())], "audit" => [stopping], "mail" => [emitter(self())]}
    [poll] = polls([[subscriptions: subscriptions, emitters: emitters]])
    assert by(poll, :exesdb_subscription_state, :subscription) == %{"billing" => 1, "audit" => 1, "mail" => 0}
  end

  test "a subscription with trouble is reported as well for a minute after it was removed, or the leader has changed" do
    behind = [subscriptions: [subscription("mail", process(302))], emitters: %{"mail" => [emitter()]}]

    for later <- [[], [consistent_query: {:ok, false, {:orders, :es2}}] ++ behind] do
      assert figures(polls([behind | List.duplicate(later, 12)]), :exesdb_subscription_waiting) == [302] ++ List.duplicate(0, 11) ++ [nil]
    end
  end

  test "of 1,000 subscriptions all are counted, and those with trouble are among the 100 that are named" do
    {subscriber, emitter} = {process(), emitter()}
    all = [subscription("y", process(302)), subscription("z", exited()) | for(n <- 1..998, do: subscription("s#{n}", subscriber))]
    [poll] = polls([[subscriptions: all, emitters: Map.new(all, &{&1.subscription_name, [emitter]})]])
    waiting = by(poll, :exesdb_subscription_waiting, :subscription)
    assert by(poll, :exesdb_subscriptions, :state) == %{alive: 999, dead: 1}
    assert {100, %{"y" => 302, "z" => 0}} = {map_size(waiting), waiting}
  end

  test "subscriptions with too many records, or that cannot be read, are reported as not watched" do
    records = &[subscriptions: List.duplicate(subscription("mail", self()), &1)]
    follower = [consistent_query: {:ok, false, {:orders, :es2}}]
    polls = polls([records.(2), records.(3), [subscriptions: :hangs], follower], host: false, most_records: 2)
    assert figures(polls, :exesdb_subscriptions_unwatched) == [0, 1, 2, nil]

    assert Enum.flat_map(polls, & &1.problems) == [
             "orders has 3 records of subscriptions, and Tocsin watches them only up to most_records: 2",
             "the subscriptions of orders cannot be read for Tocsin: {:error, :timeout}"
           ]
  end

  test "a fault that lasts gets snapshots at growing intervals, with the longest mailbox but not its messages" do
    Process.register(process(66_000), :stuck_worker)
    polls = polls(List.duplicate(log(357, 353, 353), 40))
    assert for({poll, step} <- Enum.with_index(polls), snapshots(poll) != [], do: step * 5) == [10, 70, 190]
    assert hd(figures(polls, :exesdb_longest_mailbox)) == 66_000

    [snapshot] = snapshots(Enum.at(polls, 2))
    assert %{faults: [:commits_stalled, :log_stalled], longest_mailboxes: [%{name: :stuck_worker, mailbox: 66_000} | _]} = snapshot
    assert length(snapshot.largest_processes) == 5
    refute inspect(snapshot) =~ "secret"
  end

  test "the host's memory and the disk of the data folder are reported unless that is switched off" do
    answers = [data_dir: File.cwd!() |> String.to_charlist()]
    usages = fn [poll] -> for %{type: "resource_usage"} = one <- poll.messages, into: %{}, do: {one.resource_type, one} end
    {mount, 0} = System.cmd("stat", ["--printf=%m", "."])

    assert %{memory: memory, disk: %{labels: %{mount: ^mount}} = disk} = usages.(polls([answers], []))
    for one <- [memory, disk], do: assert_in_delta(one.usage_percent, one.current_used * 100 / one.total_available, 0.01)
    assert usages.(polls([answers], host: false)) == %{}
  end

  test "the stores of reckon_db are found, and a node without a store says so" do
    Process.unregister(:exesdb_system_orders)
    assert figures(polls([[]]), :exesdb_stores) == [0]
    Process.register(self(), :reckon_db_system_orders)
    assert figures(polls([[]]), :exesdb_stores) == [1]
  end
end
