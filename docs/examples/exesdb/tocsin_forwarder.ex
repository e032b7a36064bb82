defmodule TocsinForwarder do
  @moduledoc """
  Reports an ExESDB node to Tocsin. It polls the node's stores, its BEAM and its host, and forwards what ExESDB broadcasts.

  Add it to the children of a supervisor on each node, after ExESDB:

      {TocsinForwarder, url: "http://tocsin:8626", token: System.get_env("TOCSIN_TOKEN"), cluster: "main"}

  | option | meaning | default |
  |---|---|---|
  | `:url` | address of a member of Tocsin | `http://127.0.0.1:8626` |
  | `:token` | a token with the role `ingest`, if Tocsin has accounts | none |
  | `:cluster` | name of this cluster in Tocsin | `default` |
  | `:stores` | ids of stores that must run on this node, besides those that are found running | `[]` |
  | `:topics` | PubSub instances with their topics; the topics of each store are added | `TocsinForwarder.topics()` |
  | `:poll_ms` | pause between two polls, at most 20,000 | 5,000 |
  | `:timeout_ms` | how long a store has for each answer, at most 5,000 | 2,000 |
  | `:grace_ms` | how long reads may fail, or the quorum be missing, before that is reported | 20,000 |
  | `:memory_bytes` | memory that the BEAM may use | that of the container or machine |
  | `:host` | whether to report the host's CPU and memory, and the disks of the data folders | `true` |
  | `:most_records` | records of subscriptions that a poll may read; a store with more raises a warning instead | 5,000 |
  | `:most` | messages that wait while Tocsin is away; beyond it the oldest are dropped and counted in the log | 10,000 |

  Polls and requests run in processes of their own, so the store never waits for the network, and a store that hangs delays no
  message. An invalid number, switch or list of stores stops the start with an `ArgumentError`.
  """
  use GenServer
  require Logger
  alias TocsinForwarder.{Broadcasts, Http, Json, Outbox, Poller}

  @flush_ms 1_000
  @longest_pause_ms 8_000
  @most_logged_kinds 1_000

  @doc "The topics that are forwarded besides those of each store, by PubSub instance."
  def topics do
    [
      ex_esdb_health: ~w(cluster:health cluster_health component_health node_health health_checks),
      ex_esdb_metrics: ~w(performance throughput latency resource_usage persistence emitter cluster_health system_resources
        cluster:performance esdb:metrics esdb:alerts esdb:cluster gater:metrics gater:alerts gater:workers gater:cluster),
      ex_esdb_alerts: ~w(node_failure persistence_failure store_failure store_startup_failed store_shutdown_failed
        process_failure health_degraded health_critical resource_warning resource_critical cluster:alerts),
      ex_esdb_lifecycle: ~w(process_lifecycle),
      ex_esdb_diagnostics: ~w(diagnostics debug_trace performance_analysis system_state)
    ]
  end

  defp store_topics(store) do
    [
      ex_esdb_health: ["#{store}:health", "health_summary:#{store}"],
      ex_esdb_metrics: ["#{store}:performance"],
      ex_esdb_alerts: ["#{store}:alerts"]
    ]
  end

  def start_link(options \\ []) do
    options = Keyword.put(options, :name, options[:name] || __MODULE__)
    GenServer.start_link(__MODULE__, options, name: options[:name])
  end

  @doc "A struct as lines of JSON; nil for one that Tocsin has no use for, such as an acknowledgement."
  def encode(%_{} = struct, cluster) do
    case translate({nil, struct}, %{topic: nil, store: nil}, cluster) do
      {:ok, []} ->
        nil

      {:ok, lines} ->
        Enum.map_join(lines, "\n", fn {_priority, line} -> line end)

      {:error, {_kind, text}} ->
        Logger.warning(text)
        nil
    end
  end

  @impl true
  def init(options) do
    {:ok, _} = Application.ensure_all_started(:inets)
    {:ok, _} = Application.ensure_all_started(:ssl)

    url = String.trim_trailing(options[:url] || "http://127.0.0.1:8626", "/") <> "/api/v1/telemetry"
    token = options[:token]

    state = %{
      # a function, as crash reports show the state
      post: fn lines -> Http.post(url, token, lines) end,
      cluster: options[:cluster],
      topics: options[:topics] || topics(),
      listeners: %{},
      poller: Poller.new(options),
      polling: nil,
      outbox: Outbox.new(options[:most] || 10_000),
      sending: nil,
      pause: 0,
      logged: MapSet.new()
    }

    send(self(), :poll)
    Process.send_after(self(), :flush, @flush_ms)
    {:ok, subscribe(state)}
  end

  @impl true
  def handle_info(:flush, state) do
    Process.send_after(self(), :flush, @flush_ms)
    {:noreply, state |> subscribe() |> send_batch()}
  end

  def handle_info(:resume, state), do: {:noreply, send_batch(%{state | sending: nil})}

  def handle_info(:poll, %{poller: poller} = state) do
    {_, ref} = spawn_monitor(fn -> exit({:polled, Poller.poll(poller, System.monotonic_time(:millisecond))}) end)
    {:noreply, %{state | polling: ref}}
  end

  def handle_info({:DOWN, ref, :process, _, result}, %{polling: ref} = state) do
    Process.send_after(self(), :poll, state.poller.poll_ms)
    {:noreply, polled(result, %{state | polling: nil})}
  end

  def handle_info({:DOWN, ref, :process, _, result}, %{sending: {ref, batch}} = state), do: {:noreply, posted(result, batch, state)}

  # a listener ends with its PubSub instance, and the next flush replaces it
  def handle_info({:DOWN, ref, :process, _, _}, state),
    do: {:noreply, %{state | listeners: Map.reject(state.listeners, fn {_, listener} -> listener == ref end)}}

  def handle_info({:broadcast, origin, message}, state), do: {:noreply, forward(message, origin, state)}
  def handle_info(message, state), do: {:noreply, forward(message, %{topic: nil, store: nil}, state)}

  # Runs every second, because stores and PubSub instances may start later than this process.
  defp subscribe(state) do
    wanted = Enum.map(Poller.stores(state.poller), &{&1, store_topics(&1)}) ++ [{nil, state.topics}]

    for {store, instances} <- wanted, {instance, topics} <- instances, Process.whereis(instance), topic <- topics, reduce: state do
      state ->
        start = fn -> listen(instance, %{topic: topic, store: store}) end
        %{state | listeners: Map.put_new_lazy(state.listeners, {instance, topic}, start)}
    end
  end

  # Each topic has a process of its own, because only the topic tells which store or fault a message is about.
  defp listen(instance, origin) do
    forwarder = self()

    {listener, ref} =
      spawn_monitor(fn ->
        try do
          Phoenix.PubSub.subscribe(instance, origin.topic)
        after
          send(forwarder, {:subscribed, self()})
        end

        relay(forwarder, Process.monitor(forwarder), origin)
      end)

    receive do
      {:subscribed, ^listener} -> ref
    after
      @flush_ms -> ref
    end
  end

  defp relay(forwarder, ref, origin) do
    receive do
      {:DOWN, ^ref, :process, _, _} ->
        :ok

      message ->
        send(forwarder, {:broadcast, origin, message})
        relay(forwarder, ref, origin)
    end
  end

  # messages may have a signature, which concerns the nodes of the cluster
  defp forward({:secure_message, _, message}, origin, state), do: forward(message, origin, state)
  defp forward({:unsecured_message, message}, origin, state), do: forward(message, origin, state)

  # Every node receives each broadcast, so it is left to the forwarder of its own node if there is one.
  defp forward({_event, %{} = payload} = message, origin, state) do
    if Map.get(payload, :node) in state.poller.peers do
      state
    else
      case translate(message, origin, state.cluster) do
        {:ok, lines} -> %{state | outbox: Outbox.add(state.outbox, lines)}
        {:error, problem} -> log_once(problem, state)
      end
    end
  end

  defp forward(_other, _origin, state), do: state

  defp translate({event, payload}, origin, cluster) do
    {:ok, for(message <- Broadcasts.messages(event, payload, origin), do: {Outbox.priority(message), line(message, cluster)})}
  rescue
    fault ->
      kind = inspect(Map.get(payload, :__struct__, event))
      {:error, {{kind, fault.__struct__}, "#{kind} cannot be forwarded to Tocsin: #{Exception.message(fault)}"}}
  end

  defp line(message, cluster) do
    message
    |> Map.put(:cluster, cluster || message[:cluster])
    |> Map.reject(fn {_, value} -> is_nil(value) end)
    |> Json.encode()
    |> IO.iodata_to_binary()
  end

  # The next poll replaces the readings of this one, but not its snapshot.
  defp polled({:polled, {messages, problems, poller}}, state) do
    {snapshots, readings} = Enum.split_with(messages, &(&1.type == "system_state"))

    outbox =
      state.outbox
      |> Outbox.replace_poll(Enum.map(readings, &line(&1, state.cluster)))
      |> Outbox.add(Enum.map(snapshots, &{:routine, line(&1, state.cluster)}))

    problems |> Enum.reduce(%{state | poller: poller, outbox: outbox}, &log_once/2) |> send_batch()
  end

  defp polled(reason, state), do: log_once({:poll, "ExESDB cannot be polled for Tocsin: #{inspect(reason)}"}, state)

  defp send_batch(%{sending: nil, post: post} = state) do
    case Outbox.take(state.outbox) do
      {[], _} ->
        state

      {batch, outbox} ->
        {_, ref} = spawn_monitor(fn -> exit(post.(Keyword.values(batch))) end)
        %{state | outbox: outbox, sending: {ref, batch}}
    end
  end

  defp send_batch(state), do: state

  defp posted({:sent, problems}, _batch, state),
    do: problems |> Enum.reduce(%{state | sending: nil, pause: 0}, &log_once/2) |> send_batch()

  defp posted(reason, batch, state) do
    if state.pause == 0, do: Logger.warning("Tocsin cannot be reached, trying again: #{inspect(reason)}")
    pause = min(max(state.pause * 2, 1_000), @longest_pause_ms)
    Process.send_after(self(), :resume, pause)
    %{state | sending: :paused, pause: pause, outbox: Outbox.put_back(state.outbox, batch)}
  end

  defp log_once({kind, text}, %{logged: logged} = state) do
    if kind not in logged, do: Logger.warning(text <> " (logged once for this kind)")
    logged = if MapSet.size(logged) < @most_logged_kinds, do: logged, else: MapSet.new()
    %{state | logged: MapSet.put(logged, kind)}
  end
end

defmodule TocsinForwarder.Probe do
  @moduledoc "The tools of a poll: calls with a time limit, and the messages for their results."

  @doc "How long a reading is fresh. That is below the 60 s of others, so a silent cluster is noticed before each of its nodes."
  def ttl, do: "50s"

  def metric(name, value, labels), do: %{type: "metric", node: node(), name: name, value: value, labels: labels, ttl: ttl()}

  @doc "A metric for each figure that is not nil."
  def metrics(figures, labels), do: for({name, value} <- figures, value != nil, do: metric(name, value, labels))

  def flag(nil), do: nil
  def flag(true), do: 1
  def flag(false), do: 0

  @doc "The problems for the log, one for each answer which says that a function is missing."
  def missing(answers), do: for({:missing, name} <- answers, do: {name, "this version lacks #{name}, so Tocsin gets fewer readings"})

  def in_parallel(items, work), do: items |> Enum.map(&Task.async(fn -> work.(&1) end)) |> Task.await_many(:infinity)

  @doc "Returns the answer, `{:error, reason}` if the function fails or hangs, or `{:missing, name}` if this version lacks it."
  def call(module, function, arguments, timeout) do
    task = Task.async(fn -> attempt(module, function, arguments) end)

    case Task.yield(task, timeout) || Task.shutdown(task, :brutal_kill) do
      {:ok, answer} -> answer
      _ -> {:error, :timeout}
    end
  end

  @doc """
  Like `call/4`, for a request that cannot be taken back, such as a message to a worker that hangs. A call that takes too long goes
  on, and the answer is `{:waiting, pid}`. Pass that as `last` next time, and no second request is made while the first one waits.
  """
  def call_once(last, module, function, arguments, timeout) do
    if match?({:waiting, _}, last) and Process.alive?(elem(last, 1)) do
      last
    else
      {pid, ref} = spawn_monitor(fn -> exit({:answer, attempt(module, function, arguments)}) end)

      receive do
        {:DOWN, ^ref, :process, _, {:answer, answer}} -> answer
        {:DOWN, ^ref, :process, _, reason} -> {:error, reason}
      after
        timeout -> {:waiting, pid}
      end
    end
  end

  defp attempt(module, function, arguments) do
    apply(module, function, arguments)
  catch
    :error, :undef -> {:missing, Exception.format_mfa(module, function, length(arguments))}
    _, reason -> {:error, reason}
  end
end

defmodule TocsinForwarder.Poller do
  @moduledoc """
  Asks the stores of this node, and the BEAM, how they are. It only reads, and every call has a time limit.

  Its messages have no timestamp. They never wait in a backlog, and all nodes report the cluster's health, whatever their clocks say.
  """
  import TocsinForwarder.Probe
  alias TocsinForwarder.{Gateway, Host, Processes, Subscriptions, Writes}

  # A member that has left is reported as not down for this long, which ends an alert about it.
  @former_member_ms 60_000
  # ExESDB's clients give up after this time.
  @client_timeout_ms 5_000
  # The supervisor of a store has one of these before the store's id. The second is that of ExESDB's successor.
  @supervisors ["exesdb_system_", "reckon_db_system_"]
  # Each part has observe(store, memory, poller, now), which returns its messages, its problems and its next memory.
  @parts [Writes, Gateway, Subscriptions]
  @new_store %{members: [], seen: %{}, unread_since: nil, no_quorum_since: nil, memories: %{}}

  @doc "The state before the first poll, from the options of `TocsinForwarder`."
  def new(options) do
    stores = options[:stores] || []

    unless is_list(stores) and Enum.all?(stores, &is_atom/1),
      do: raise(ArgumentError, "TocsinForwarder stores: expected a list of atoms, found #{inspect(stores)}")

    unless options[:host] in [nil, true, false],
      do: raise(ArgumentError, "TocsinForwarder host: expected true or false, found #{inspect(options[:host])}")

    %{
      name: options[:name],
      poll_ms: option(options, :poll_ms, 5_000, 1..20_000),
      timeout_ms: option(options, :timeout_ms, 2_000, 1..5_000),
      grace_ms: option(options, :grace_ms, 20_000, 0..3_600_000),
      memory_bytes: option(options, :memory_bytes, nil, 1..(2 ** 60)),
      most_records: option(options, :most_records, 5_000, 1..1_000_000),
      client_timeout_ms: @client_timeout_ms,
      stores: Map.new(stores, &{&1, @new_store}),
      host: if(options[:host] != false, do: Host.new()),
      snapshots: Processes.new(),
      peers: []
    }
  end

  defp option(options, name, default, range) do
    value = options[name] || default

    if is_nil(value) or value in range,
      do: value,
      else: raise(ArgumentError, "TocsinForwarder #{name}: expected an integer in #{inspect(range)}, found #{inspect(value)}")
  end

  @doc "The stores that run on this node or have done so. One that has vanished stays, because it may have crashed."
  def stores(poller) do
    running =
      for name <- Enum.map(Process.registered(), &Atom.to_string/1), prefix <- @supervisors, String.starts_with?(name, prefix),
          do: String.to_atom(String.replace_prefix(name, prefix, ""))

    Enum.uniq(Map.keys(poller.stores) ++ running)
  end

  @doc "Polls at `now`, in monotonic milliseconds. Returns the messages, the problems for the log, and the next state."
  def poll(poller, now) do
    peers = Task.async(fn -> nodes_running(poller.name, Node.list(), poller.timeout_ms) end)
    ids = stores(poller)
    of_host = Task.async(fn -> ask(Host, [poller.host, ids, poller.timeout_ms], poller.host) end)
    results = in_parallel(ids, &poll_store(&1, Map.get(poller.stores, &1, @new_store), poller, now))
    stores = for {_, _, store} <- results, do: store
    of_stores = Enum.flat_map(results, &elem(&1, 0))
    {resources, problems, host} = Task.await(of_host, :infinity)
    writes_fail? = Enum.any?(of_stores, &(fault(&1) in [:commits_stalled, :gateway_stalled]))

    # crashes are broadcast one by one, and only a reading of 0 shows that they have stopped
    readings =
      metrics([exesdb_stores: length(ids), exesdb_emitter_crashes: 0], %{}) ++
        of_stores ++ cluster_messages(stores, writes_fail?, &overdue?(&1, poller, now)) ++ beam_messages(poller) ++ resources

    {of_processes, snapshots} = Processes.observe(poller.snapshots, faults(readings, stores), poller.timeout_ms, now)
    next = %{poller | stores: Map.new(stores, &{&1.id, &1}), host: host, snapshots: snapshots, peers: Task.await(peers, :infinity)}
    {readings ++ of_processes, problems ++ Enum.flat_map(results, &elem(&1, 1)), next}
  end

  @doc "The ttl of what only a leader reports. It is short, because the word of the next leader counts only once that has expired."
  def leader_ttl(poller), do: "#{div(2 * poller.poll_ms + max(5 * poller.timeout_ms, poller.client_timeout_ms), 1000) + 1}s"

  defp overdue?(since, poller, now), do: since != nil and now - since >= poller.grace_ms

  # The parts ask only a store that answers and has a quorum. Otherwise they would report the same outage a second time.
  defp poll_store(id, before, poller, now) do
    store = observe(id, before, poller.timeout_ms, now)
    parts = if store.error == nil and store.quorum == true, do: @parts, else: []
    results = in_parallel(parts, &ask(&1, [store, before.memories[&1], poller, now], before.memories[&1]))
    memories = Enum.into(Enum.zip(parts, Enum.map(results, &elem(&1, 2))), before.memories)
    own = store_messages(store, &overdue?(&1, poller, now)) ++ member_messages(store, poller)
    index = if parts == [], do: Writes.without_quorum(store, before.memories[Writes], poller), else: []

    {own ++ index ++ Enum.flat_map(results, &elem(&1, 0)), store.missing ++ Enum.flat_map(results, &elem(&1, 1)),
     Map.put(store, :memories, memories)}
  end

  # An answer of an unknown form costs the readings of its part, and not the whole poll.
  defp ask(part, arguments, memory) do
    apply(part, :observe, arguments)
  rescue
    fault -> {[], [{part, "#{inspect(part)} has failed with #{inspect(fault.__struct__)}, so Tocsin gets fewer readings"}], memory}
  end

  # What is wrong, as far as this node can tell. Whether it is worth an alert is for Tocsin's rules to say.
  defp faults(readings, stores) do
    of_stores =
      for store <- stores,
          {fault, true} <- [unread: store.error != nil, no_quorum: store.quorum == false, members_left: map_size(store.seen) > length(store.members)],
          do: fault

    (of_stores ++ Enum.map(readings, &fault/1)) |> Enum.reject(&is_nil/1) |> Enum.uniq()
  end

  defp fault(%{name: :exesdb_commits_stalled, value: 1}), do: :commits_stalled
  defp fault(%{name: :exesdb_log_stalled, value: 1}), do: :log_stalled
  defp fault(%{name: :exesdb_gateway_stalled, value: 1}), do: :gateway_stalled
  defp fault(%{name: :exesdb_member_down, value: 1}), do: :member_down
  defp fault(%{name: :exesdb_subscription_state, value: state}) when state > 0, do: :subscription_dead
  defp fault(%{name: :exesdb_subscription_waiting, value: events}), do: if(Subscriptions.behind?(events), do: :subscription_behind)
  defp fault(%{name: :exesdb_stores, value: 0}), do: :no_store
  defp fault(%{name: :exesdb_beam_usage_percent, value: percent}) when percent > 80, do: :beam_limit
  defp fault(%{resource_type: type, usage_percent: percent}) when type != :cpu and percent > 85, do: :"#{type}_full"
  defp fault(_reading), do: nil

  defp observe(id, before, timeout, now) do
    {read_us, read} = :timer.tc(fn -> call(:khepri, :exists, [id, [:streams], %{favor: :low_latency, timeout: timeout}], timeout) end)
    listed = call(:ra, :members, [{:local, {id, node()}}, timeout], timeout)
    members = members(listed, before.members)
    pings = in_parallel(members, &{&1, call(:ra, :ping, [{id, &1}, timeout], timeout)})
    up = for {member, answer} <- pings, up?(member, answer), do: member
    confirmation = confirm_quorum(id, up, members, timeout)
    {quorum, leader} = quorum(confirmation, pings)
    error = read_error(id, read)
    recent = Map.filter(before.seen, fn {_, at} -> now - at < @former_member_ms end)

    %{
      id: id,
      error: error,
      read_ms: if(is_boolean(read), do: read_us / 1000),
      unread_since: if(error, do: before.unread_since || now),
      members: members,
      down: members -- up,
      seen: Enum.into(members, recent, &{&1, now}),
      outsiders: if(quorum, do: outsiders(id, members, timeout)),
      leader: leader,
      quorum: quorum,
      no_quorum_since: if(quorum == false, do: before.no_quorum_since || now),
      missing: missing([read, listed, confirmation | Keyword.values(pings)])
    }
  end

  defp read_error(_id, answer) when is_boolean(answer), do: nil
  defp read_error(id, {:missing, _}), do: if(Process.whereis(id), do: nil, else: read_error(id, {:error, :noproc}))
  defp read_error(id, {:error, :noproc}), do: "the store #{id} is not running"
  defp read_error(id, {:error, :timeout}), do: "the store #{id} does not answer a read"
  defp read_error(id, answer), do: "the store #{id} answers a read with #{inspect(answer)}"

  defp members({:ok, servers, _}, _known) when is_list(servers), do: for({_, member} <- servers, do: member)
  defp members(_failure, known), do: known

  defp up?(member, {:missing, _}), do: member in [node() | Node.list()]
  defp up?(_member, answer), do: match?({:pong, _}, answer)

  # A leader that has lost its followers still calls itself leader, and still answers reads. It answers a consistent query only
  # after a majority has confirmed it. Without a majority the query is not sent, because it would pile up in the leader.
  defp confirm_quorum(_id, _up, [], _timeout), do: :unknown
  defp confirm_quorum(_id, up, members, _timeout) when length(up) * 2 <= length(members), do: :minority

  defp confirm_quorum(id, up, _members, timeout) do
    answers = in_parallel(up, &call(:ra, :consistent_query, [{id, &1}, {:erlang, :is_atom, []}, timeout], timeout))
    Enum.find(answers, hd(answers), &match?({:ok, _, _}, &1))
  end

  defp quorum({:ok, _, {_, leader}}, _pings), do: {true, leader}
  defp quorum({:missing, _}, pings), do: {true, List.first(for {member, {:pong, :leader}} <- pings, do: member)}
  defp quorum(:unknown, _pings), do: {nil, nil}
  defp quorum(_failure, _pings), do: {false, nil}

  # Counts the connected nodes that run the same store in cluster mode, but not as members of this cluster.
  defp outsiders(id, members, timeout) do
    supervisor = :"exesdb_clustersystem_#{id}"

    if Process.whereis(supervisor) do
      clustered = nodes_running(supervisor, Node.list() -- members, timeout)
      length(nodes_running(id, clustered, timeout))
    end
  end

  defp nodes_running(name, nodes, timeout) do
    for pid <- in_parallel(nodes, &call(:erpc, :call, [&1, :erlang, :whereis, [name], timeout], timeout)), is_pid(pid), do: node(pid)
  end

  defp store_messages(store, overdue?) do
    figures = [
      exesdb_read_ms: store.read_ms,
      exesdb_members: length(store.members),
      exesdb_members_up: length(store.members -- store.down),
      exesdb_outsiders: store.outsiders,
      exesdb_leader: flag(store.leader == node()),
      exesdb_quorum: flag(store.quorum)
    ]

    store_health(store, overdue?) ++ metrics(figures, %{store: store.id})
  end

  # Nothing is said during the grace period, so a restart of the forwarder does not resolve an alert.
  defp store_health(store, overdue?) do
    details = %{store_id: store.id, leader: store.leader, members: store.members}
    health = %{type: "component_health", node: node(), component: "khepri_store", status: :healthy, details: details}

    cond do
      store.error == nil -> [health]
      overdue?.(store.unread_since) -> [%{health | status: :unhealthy, details: Map.merge(details, %{check: "read", error: store.error})}]
      true -> []
    end
  end

  # Only a confirmed leader says who is down, since a node that is cut off would accuse all others.
  defp member_messages(%{leader: leader} = store, poller) when leader == node() do
    for member <- Map.keys(store.seen) do
      %{metric(:exesdb_member_down, flag(member in store.down), %{store: store.id, member: member}) | ttl: leader_ttl(poller)}
    end
  end

  defp member_messages(_store, _poller), do: []

  defp cluster_messages(stores, writes_fail?, overdue?) do
    known = Enum.reject(stores, &is_nil(&1.quorum))

    cond do
      Enum.any?(known, &overdue?.(&1.no_quorum_since)) -> [%{cluster_health(known) | status: :unhealthy, quorum_status: :lost}]
      known == [] or not Enum.all?(known, & &1.quorum) -> []
      writes_fail? -> [%{cluster_health(known) | status: :degraded}]
      true -> [cluster_health(known)]
    end
  end

  defp cluster_health(stores) do
    members = stores |> Enum.flat_map(& &1.members) |> Enum.uniq()
    down = stores |> Enum.flat_map(& &1.down) |> Enum.uniq()

    %{
      type: "cluster_health",
      status: if(down == [], do: :healthy, else: :degraded),
      quorum_status: :available,
      total_nodes: length(members),
      healthy_nodes: length(members -- down),
      unhealthy_nodes: down,
      ttl: ttl()
    }
  end

  defp beam_messages(poller) do
    resources = [
      {:memory, call(:erlang, :memory, [:total], poller.timeout_ms), poller.memory_bytes || memory_limit(poller.timeout_ms)},
      {:processes, :erlang.system_info(:process_count), :erlang.system_info(:process_limit)},
      {:ports, :erlang.system_info(:port_count), :erlang.system_info(:port_limit)},
      {:atoms, :erlang.system_info(:atom_count), :erlang.system_info(:atom_limit)}
    ]

    for {resource, used, limit} when is_integer(used) <- resources,
        {name, value} <- [exesdb_beam_used: used, exesdb_beam_usage_percent: limit && Float.round(used * 100 / limit, 2)],
        value != nil,
        do: metric(name, value, %{resource: resource})
  end

  # The smaller of the container's limit and the machine's memory; nil if neither is known.
  defp memory_limit(timeout) do
    container =
      for file <- ~w(/sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes),
          {:ok, text} <- [call(File, :read, [file], timeout)],
          {bytes, _} <- [Integer.parse(text)],
          do: bytes

    system = Process.whereis(:memsup) && call(:memsup, :get_system_memory_data, [], timeout)
    machine = for {:total_memory, bytes} <- List.wrap(system), do: bytes
    (container ++ machine) |> Enum.filter(&(&1 > 0)) |> Enum.min(fn -> nil end)
  end
end

defmodule TocsinForwarder.Writes do
  @moduledoc "Tells without a write whether a store takes writes, and how many. Ra's figures come from counters, and cost the store nothing."
  import TocsinForwarder.Probe

  # Counting the events visits each stream in the store's own process, and 10,000 took 0.1 s. So it is done only for so many.
  @most_streams 2_000

  def observe(store, before, poller, now) do
    answer = call(:ra, :key_metrics, [{store.id, node()}], poller.timeout_ms)
    ra = if match?(%{commit_index: _, last_index: _, last_written_index: _}, answer), do: answer
    streams = children(store.id, "/:streams", poller)
    events = if is_integer(streams) and streams <= @most_streams, do: children(store.id, "/:streams/*", poller)
    present = %{at: now, commits: ra[:commit_index], events: if(is_integer(events), do: events), ra: ra}
    commits = rate(before, present, :commits)
    commits_stalled = stalled?(before[:ra], ra, :commit_index)

    figures = [
      exesdb_commit_index: present.commits,
      exesdb_streams: if(is_integer(streams), do: streams),
      exesdb_commits_per_second: commits,
      exesdb_events_per_second: rate(before, present, :events),
      # Ra keeps the figure of the last commit for ever
      exesdb_commit_ms: if(commits != nil and commits > 0, do: ra[:commit_latency]),
      exesdb_commits_stalled: flag(commits_stalled && store.leader == node()),
      exesdb_log_stalled: flag(stalled?(before[:ra], ra, :last_written_index))
    ]

    too_many =
      if is_integer(streams) and streams > @most_streams,
        do: [{{:streams, store.id}, "#{store.id} has more than #{@most_streams} streams, so Tocsin gets its commits but not its events"}]

    {metrics(figures, %{store: store.id}), missing([answer, streams]) ++ List.wrap(too_many), present}
  end

  @doc """
  The commit index of a member without a quorum, if that shows that it still has its copy. A lower one means nothing, because Ra
  learns the true index only from a leader, as after `kill -9`.
  """
  def without_quorum(%{error: nil} = store, %{commits: last}, poller) when last != nil do
    case call(:ra, :key_metrics, [{store.id, node()}], poller.timeout_ms) do
      %{commit_index: index} when index >= last -> [metric(:exesdb_commit_index, index, %{store: store.id})]
      _ -> []
    end
  end

  def without_quorum(_store, _before, _poller), do: []

  # Entries were waiting at the last poll, and the index has not moved since: last_index is 357, and commit_index stays at 353.
  defp stalled?(%{} = before, %{} = present, index), do: before.last_index > before[index] and present[index] == before[index]
  defp stalled?(_before, _present, _index), do: nil

  # A figure falls when a stream is deleted or the copy is erased.
  defp rate(before, present, figure) do
    if before[figure] != nil and present[figure] != nil and present[figure] >= before[figure] and present.at > before.at,
      do: Float.round((present[figure] - before[figure]) * 1000 / (present.at - before.at), 2)
  end

  @doc "How many children the tree nodes of a path have together, or the answer if it fails. Khepri knows that without reading them."
  def children(id, path, poller) do
    options = %{favor: :low_latency, timeout: poller.timeout_ms, props_to_return: [:child_list_length]}

    with {:ok, found} <- call(:khepri_adv, :get_many, [id, path, options], poller.timeout_ms),
         do: Enum.sum(for {_, %{child_list_length: length}} <- found, do: length)
  end
end

defmodule TocsinForwarder.Gateway do
  @moduledoc "Reads through each gateway worker of this node, as every call of a client goes through one of them."
  import TocsinForwarder.Probe

  # This stream does not exist, so the read takes no longer in a large store.
  @stream "tocsin-probe"

  def observe(store, before, poller, _now) do
    results = in_parallel(workers(store.id, poller.timeout_ms), &{&1, :timer.tc(fn -> read(&1, store.id, before[&1], poller) end)})
    times = for {_, {microseconds, {:ok, _}}} <- results, do: microseconds / 1000

    figures = [
      exesdb_gateway_stalled: if(results != [], do: flag(length(times) < length(results))),
      exesdb_gateway_read_ms: Enum.max(times, fn -> nil end)
    ]

    {metrics(figures, %{store: store.id}), [], Map.new(results, fn {worker, {_, answer}} -> {worker, answer} end)}
  end

  defp read(worker, id, last, poller),
    do: call_once(last, GenServer, :call, [worker, {:get_version, id, @stream}, :infinity], poller.client_timeout_ms)

  # A worker crashes on a request that it does not know, so none is asked unless the clients' API has this one.
  defp workers(id, timeout) do
    with supervisor when is_pid(supervisor) <- Process.whereis(:"exesdb_gatewayworkers_#{id}"),
         true <- Code.ensure_loaded?(ExESDBGater.API) and function_exported?(ExESDBGater.API, :get_version, 2),
         children when is_list(children) <- call(Supervisor, :which_children, [supervisor], timeout) do
      for {_, pid, :worker, _} when is_pid(pid) <- children, do: pid
    else
      _ -> []
    end
  end
end

defmodule TocsinForwarder.Subscriptions do
  @moduledoc """
  Compares the stored subscriptions with their emitters and subscribers. Only the leader does that, because the emitters run there.
  Its memory is the time at which each subscription last had trouble.
  """
  import TocsinForwarder.Probe
  alias TocsinForwarder.{Json, Poller, Writes}

  @alive 0
  @no_emitter 1
  @no_subscriber 2
  # All subscriptions are counted, but only so many get series of their own, those with trouble first.
  @most_named 100
  # Why the subscriptions of a store are not watched.
  @too_many 1
  @unreadable 2
  # A subscription is still reported for this long after its trouble, even if it was removed, which ends an alert about it.
  @remembered_ms 60_000
  @emitter_timeout_ms 200

  @doc "Whether so many waiting events count as trouble."
  def behind?(waiting), do: waiting > 10

  def observe(store, before, poller, now) do
    case subscriptions(store, poller) do
      {:ok, found} ->
        recent = Map.filter(before || %{}, fn {_, at} -> now - at < @remembered_ms end)
        all = recent |> Map.new(fn {name, _} -> {name, {@alive, 0}} end) |> Map.merge(found || %{})
        named = all |> Enum.sort_by(&urgency(&1, recent)) |> Enum.take(@most_named)
        watched = if found, do: [unwatched(0, store.id, poller)], else: []
        messages = watched ++ counts(found, store.id) ++ Enum.flat_map(named, &series(&1, store.id))
        memory = for {name, figures} <- named, trouble?(figures), into: recent, do: {name, now}
        {Enum.map(messages, &%{&1 | ttl: Poller.leader_ttl(poller)}), [], memory}

      {:too_many, records} ->
        text = "#{store.id} has #{records} records of subscriptions, and Tocsin watches them only up to most_records: #{poller.most_records}"
        {[unwatched(@too_many, store.id, poller)], [{{:subscriptions, store.id}, text}], before}

      {:missing, _} = answer ->
        {[unwatched(@unreadable, store.id, poller)], missing([answer]), before}

      failure ->
        text = "the subscriptions of #{store.id} cannot be read for Tocsin: #{inspect(failure, limit: 5)}"
        {[unwatched(@unreadable, store.id, poller)], [{{:unreadable, store.id}, text}], before}
    end
  end

  defp unwatched(reason, id, poller), do: %{metric(:exesdb_subscriptions_unwatched, reason, %{store: id}) | ttl: Poller.leader_ttl(poller)}

  defp trouble?({state, waiting}), do: state != @alive or (waiting != nil and behind?(waiting))

  # A subscriber that has exited may be why the others have no emitter, so it comes first. Those that were named before keep their places.
  defp urgency({name, {state, _} = figures}, recent), do: {state != @no_subscriber, not is_map_key(recent, name), not trouble?(figures), name}

  defp counts(nil, _id), do: []

  defp counts(found, id) do
    dead = Enum.count(found, fn {_, {state, _}} -> state != @alive end)
    for {state, count} <- [alive: map_size(found) - dead, dead: dead], do: metric(:exesdb_subscriptions, count, %{store: id, state: state})
  end

  defp series({name, {state, waiting}}, id),
    do: metrics([exesdb_subscription_state: state, exesdb_subscription_waiting: waiting], %{store: id, subscription: name})

  # The state and the waiting events of each subscription by its name; nil on a follower, and for reckon_db. The records are read in
  # the store's own process, and ExESDB adds one for each stream whose events a subscriber acknowledges, so their number has a limit.
  defp subscriptions(%{id: id} = store, %{timeout_ms: timeout} = poller) do
    options = %{favor: :low_latency, timeout: timeout, props_to_return: [:payload]}

    with true <- (store.leader == node() and Process.whereis(:"exesdb_system_#{id}") != nil) || {:ok, nil},
         count when is_integer(count) <- Writes.children(id, "/:subscriptions", poller),
         true <- count <= poller.most_records || {:too_many, count},
         {:ok, found} <- call(:khepri_adv, :get_many, [id, "/:subscriptions/*", options], timeout),
         records = for({_, %{data: %{type: _, selector: _, subscription_name: _, subscriber: _} = record}} <- found, do: record),
         groups when is_map(groups) <- call(__MODULE__, :processes, [id, records], timeout) do
      mailboxes = groups |> Enum.flat_map(fn {_, {emitters, subscribers}} -> emitters ++ subscribers end) |> mailboxes(timeout)
      {:ok, groups |> Enum.reject(&unused?/1) |> Map.new(fn {name, processes} -> {name, judge(processes, mailboxes)} end)}
    end
  end

  @doc false
  def processes(id, records) do
    for {name, same} <- Enum.group_by(records, &name/1), into: %{} do
      topics = Enum.uniq(for one <- same, do: apply(ExESDB.Topics, :sub_topic, [one.type, one.subscription_name, one.selector]))
      subscribers = Enum.uniq(for %{subscriber: pid} when is_pid(pid) <- same, do: pid)
      emitters = Enum.flat_map(topics, &apply(:emitter_group, :members, [id, &1]))
      {name, {Enum.reject(emitters, &(subscribers != [] and serves_former_subscriber?(&1))), subscribers}}
    end
  end

  # When a subscriber restarts and subscribes again, ExESDB 0.11 stores its new process, but the emitter keeps the old one. Each
  # event then makes the emitter stop its pool, which starts it with the old one again. An emitter that is busy is not asked.
  defp serves_former_subscriber?(emitter) do
    case node(emitter) == node() && Process.info(emitter, [:current_function, :message_queue_len]) do
      [current_function: {:proc_lib, :stop, _}, message_queue_len: _] -> true
      [current_function: _, message_queue_len: 0] -> exited?(:sys.get_state(emitter, @emitter_timeout_ms))
      _ -> false
    end
  catch
    :exit, _ -> false
  end

  defp exited?(%{subscriber: pid}) when node(pid) == node(), do: not Process.alive?(pid)
  defp exited?(_state), do: false

  # All subscriptions without a name are called "transient".
  defp name(%{subscription_name: "transient"} = record), do: String.slice("transient " <> Json.text(record.selector), 0, 100)
  defp name(record), do: String.slice(Json.text(record.subscription_name), 0, 100)

  # ExESDB saves all-events by itself, and does not always start its emitter, so that is no sign of a fault.
  defp unused?(group), do: group == {"all-events", {[], []}}

  # The records of acknowledgements keep earlier subscribers, so one that lives is enough.
  defp judge({emitters, subscribers}, mailboxes) do
    lengths = Enum.map(emitters ++ subscribers, &mailboxes[&1])
    waiting = if :unknown not in lengths, do: lengths |> Enum.filter(&is_integer/1) |> Enum.sum()

    cond do
      subscribers != [] and Enum.all?(subscribers, &(mailboxes[&1] == :exited)) -> {@no_subscriber, waiting}
      emitters == [] -> {@no_emitter, waiting}
      true -> {@alive, waiting}
    end
  end

  # The length of each mailbox, :exited or :unknown. Subscribers may run on other nodes, and each node is asked once.
  defp mailboxes(pids, timeout) do
    pids
    |> Enum.uniq()
    |> Enum.group_by(&node/1)
    |> in_parallel(fn {node, pids} -> Enum.zip(pids, lengths(node, pids, timeout)) end)
    |> Enum.concat()
    |> Map.new()
  end

  defp lengths(node, pids, timeout) do
    arguments = [&:erlang.process_info/2, pids, Enum.map(pids, fn _ -> :message_queue_len end)]

    case node in Node.list([:this, :connected]) && call(:erpc, :call, [node, :lists, :zipwith, arguments, timeout], timeout) do
      false -> Enum.map(pids, fn _ -> :exited end)
      infos when is_list(infos) -> Enum.map(infos, &if(&1 == :undefined, do: :exited, else: elem(&1, 1)))
      _failure -> Enum.map(pids, fn _ -> :unknown end)
    end
  end
end

defmodule TocsinForwarder.Host do
  @moduledoc "Reads the CPU and memory of a Linux host, and asks `df` about the disks of the data folders."
  import TocsinForwarder.Probe

  def new, do: %{ticks: nil, df: nil}

  @doc "Returns the messages, the problems and the next state, which is nil if the host is not to be reported."
  def observe(nil, _stores, _timeout), do: {[], [], nil}

  def observe(before, stores, timeout) do
    ticks = ticks(read("/proc/stat", timeout))
    folders = folders(stores, timeout)
    df = if folders != [], do: call_once(before.df, System, :cmd, ["df", ["-Pk", "--" | folders], [stderr_to_stdout: true]], timeout)
    disks = disks(df)
    problems = if df != nil and disks == [], do: [{:df, "df says #{inspect(df)}, so Tocsin does not see the disks fill"}], else: []
    {cpu(before.ticks, ticks) ++ memory(read("/proc/meminfo", timeout)) ++ disks, problems, %{ticks: ticks, df: df}}
  end

  defp read(file, timeout) do
    case call(File, :read, [file], timeout) do
      {:ok, text} -> text
      _ -> ""
    end
  end

  # The time that the processors were busy, and all their time.
  defp ticks("cpu " <> text) do
    [_, _, _, idle, waiting | _] = all = text |> String.split("\n") |> hd() |> String.split() |> Enum.take(8) |> Enum.map(&String.to_integer/1)
    {Enum.sum(all) - idle - waiting, Enum.sum(all)}
  end

  defp ticks(_other), do: nil

  defp cpu({busy_before, all_before}, {busy, all}) when all > all_before and busy >= busy_before,
    do: [usage(:cpu, busy - busy_before, all - all_before)]

  defp cpu(_before, _ticks), do: []

  defp memory(text) do
    for [_, total, available] <- Regex.scan(~r/MemTotal: +(\d+) kB.*MemAvailable: +(\d+) kB/s, text),
        do: space(:memory, bytes(total) - bytes(available), bytes(total))
  end

  # Khepri keeps all stores in Ra's system of its own name, unless the application has started one for the store.
  defp folders(stores, timeout) do
    for system <- if(stores == [], do: [], else: [:khepri | stores]),
        %{data_dir: _} = config <- [call(:ra_system, :fetch, [system], timeout)],
        folder <- Map.values(Map.take(config, [:data_dir, :wal_data_dir])),
        uniq: true,
        do: to_string(folder)
  end

  # Blocks that are reserved for root do not count, as in the figure that df shows.
  defp disks({text, _status}) when is_binary(text) do
    for [_, used, free, mount] <- Regex.scan(~r/ \d+ +(\d+) +(\d+) +\d+% +(\/.*)$/m, text), bytes(used) + bytes(free) > 0 do
      Map.put(space(:disk, bytes(used), bytes(used) + bytes(free)), :labels, %{mount: mount})
    end
    |> Enum.uniq_by(& &1.labels)
  end

  defp disks(_failure), do: []

  defp bytes(kibibytes), do: String.to_integer(kibibytes) * 1024
  defp space(type, used, total), do: Map.merge(usage(type, used, total), %{current_used: used, total_available: total})

  defp usage(type, used, total),
    do: %{type: "resource_usage", node: node(), resource_type: type, usage_percent: Float.round(used * 100 / total, 2), ttl: ttl()}
end

defmodule TocsinForwarder.Processes do
  @moduledoc """
  Reports the longest mailbox of the BEAM, and takes snapshots of its processes while a fault lasts. A snapshot has names and
  sizes, but no message and no state, as those hold the application's data.
  """
  import TocsinForwarder.Probe

  @listed 5
  # The pause between two snapshots doubles while no new fault comes.
  @first_pause_ms 30_000
  @longest_pause_ms 3_600_000

  def new, do: %{faults: [], reported: [], at: nil, pause: @first_pause_ms}

  @doc "Returns the messages and the next state. A fault counts from the second poll that sees it."
  def observe(before, faults, timeout, now) do
    lasting = Enum.filter(faults, &(&1 in before.faults))
    pause = if lasting -- before.reported == [], do: min(2 * before.pause, @longest_pause_ms), else: @first_pause_ms
    due? = lasting != [] and (before.at == nil or now - before.at >= pause)
    state = %{before | faults: faults, reported: Enum.filter(before.reported, &(&1 in faults))}

    case call(__MODULE__, :messages, [if(due?, do: lasting)], timeout) do
      messages when is_list(messages) and due? -> {messages, %{state | reported: lasting, at: now, pause: pause}}
      messages when is_list(messages) -> {messages, state}
      _failure -> {[], state}
    end
  end

  @doc false
  def messages(faults) do
    mailboxes = top(:message_queue_len)
    longest = metric(:exesdb_longest_mailbox, mailboxes |> Enum.map(&elem(&1, 0)) |> Enum.max(fn -> 0 end), %{})
    if faults, do: [longest, snapshot(faults, mailboxes)], else: [longest]
  end

  defp snapshot(faults, mailboxes) do
    data = %{
      faults: faults,
      used_memory: :erlang.memory(:total),
      process_count: :erlang.system_info(:process_count),
      longest_mailboxes: describe(mailboxes),
      largest_processes: describe(top(:memory))
    }

    %{type: "system_state", node: node(), snapshot_type: "exesdb_fault", state_data: data, timestamp: DateTime.utc_now()}
  end

  defp top(item) do
    sizes = for pid <- Process.list(), {_, size} when size > 0 <- [Process.info(pid, item)], do: {size, pid}
    sizes |> Enum.sort(:desc) |> Enum.take(@listed)
  end

  defp describe(sizes) do
    for {_, pid} <- sizes, [_ | _] = info <- [Process.info(pid, [:registered_name, :memory, :message_queue_len, :current_function])] do
      name = if info[:registered_name] == [], do: function(:proc_lib.translate_initial_call(pid)), else: info[:registered_name]
      %{pid: pid, name: name, memory: info[:memory], mailbox: info[:message_queue_len], function: function(info[:current_function])}
    end
  end

  defp function({module, name, arity}), do: Exception.format_mfa(module, name, arity)
  defp function(_unknown), do: nil
end

defmodule TocsinForwarder.Broadcasts do
  @moduledoc "Translates what ExESDB broadcasts into Tocsin's messages, both in the form of its code and in that of its guide."
  alias TocsinForwarder.Json

  @types %{
    "ComponentHealth" => "component_health",
    "ClusterHealth" => "cluster_health",
    "HealthCheck" => "health_check",
    "ThroughputMetric" => "throughput",
    "LatencyMetric" => "latency",
    "ResourceUsage" => "resource_usage",
    "MetricAlert" => "metric_alert",
    "SystemAlert" => "system_alert",
    "DebugTrace" => "debug_trace",
    "PerformanceAnalysis" => "performance_analysis",
    "SystemState" => "system_state"
  }

  @severities [:info, :warning, :error, :critical]

  # On the topic of a store, the health of these is an event rather than a state. The first three say "unhealthy" whenever they
  # stop, and cluster_node names the node that has noticed a failure instead of the one that has failed.
  @event_components [:khepri_store, :emitter_pool, :emitter_worker, :cluster_node]

  @doc "The messages for one broadcast. `origin` has its topic and that topic's store, or nil. Raises if a needed field is missing."
  def messages(event, payload, origin) do
    kind = if is_struct(payload), do: payload.__struct__ |> Module.split() |> List.last(), else: event
    fields = payload |> Map.delete(:__struct__) |> Map.reject(fn {_, value} -> is_nil(value) end)
    List.wrap(message(kind, fields, origin))
  end

  defp message("ComponentHealth", %{component: component} = fields, %{store: store} = origin) when store != nil do
    if component in @event_components do
      diagnostic(:health_event, fields, origin)
    else
      details = Map.put_new(as_map(fields[:details]), :store_id, store)
      fields |> Map.merge(%{type: "component_health", details: details}) |> never_late()
    end
  end

  # ExESDB 0.11 puts its nodes, the failed ones and the event into the first three fields, and always claims a quorum.
  defp message("ClusterHealth", %{status: nodes} = fields, origin) when is_list(nodes) do
    data = %{component: :cluster, nodes: nodes, failed_nodes: fields[:healthy_nodes], timestamp: fields[:timestamp]}
    diagnostic(fields[:total_nodes] || :health_event, data, origin)
  end

  defp message("NodeHealth", %{status: :unknown}, _origin), do: nil

  defp message("NodeHealth", fields, _origin) do
    {common, details} = Map.split(fields, [:node, :status, :timestamp])
    Map.merge(common, %{type: "component_health", component: "node", details: details})
  end

  defp message("PerformanceMetric", fields, origin) do
    {figures, tags} = fields[:tags] |> as_map() |> Enum.split_with(fn {_, value} -> is_number(value) end)
    tags = [store: origin.store] ++ tags ++ [component: fields[:component]]
    name = Json.text(fields.metric_name)
    own = metric(name, fields[:value], tags ++ [unit: fields[:unit]], fields)
    [own | for({tag, value} <- figures, do: metric("#{name}_#{Json.text(tag)}", value, tags, fields))]
  end

  # PubSubIntegration.broadcast_alert passes its type, severity and context in the places of other fields.
  defp message("SystemAlert", %{severity: type, category: severity} = fields, origin)
       when severity in @severities and type not in @severities do
    {context, fields} = Map.pop(fields, :description)
    message("SystemAlert", Map.merge(fields, %{severity: severity, category: type, metadata: context}), origin)
  end

  defp message("SystemAlert", fields, origin) when not is_map_key(fields, :alert_type) do
    fields = never_late(fields)
    context = Map.merge(as_map(fields[:metadata]), Map.drop(fields, [:metadata, :node, :severity, :title]))
    fault = if origin.topic && not String.contains?(origin.topic, ":"), do: origin.topic, else: Json.text(fields[:category] || :alert)
    title = Json.text(fields[:title] || fault)
    text = if fields[:description] in [nil, ""], do: title, else: "#{title}: #{Json.text(fields.description)}"
    severity = if fields[:severity] == :error, do: :critical, else: fields[:severity]
    alert = %{type: "system_alert", alert_type: "exesdb_" <> fault, severity: severity, message: text, context: context}

    if failed = fault == "node_failure" && (context[:failed_node] || context[:node]) do
      %{alert | alert_type: fault, context: Map.put(context, :failed_node, failed)}
    else
      Map.merge(alert, %{node: fields[:node], labels: labels(store: context[:store_id] || origin.store, title: without_figures(title))})
    end
  end

  defp message("DebugTrace", fields, origin) when not is_map_key(fields, :trace_type),
    do: diagnostic(fields[:operation] || :trace, fields, origin)

  defp message("PerformanceAnalysis", %{findings: findings} = fields, origin),
    do: message("PerformanceAnalysis", fields |> Map.delete(:findings) |> Map.put_new(:results, as_map(findings)), origin)

  # Only this message tells an emitter that has crashed from one that was stopped.
  defp message("ProcessLifecycle", %{event: :emitter_worker_terminated, reason: reason} = fields, origin) do
    unless reason in [:normal, :shutdown] or match?({:shutdown, _}, reason) do
      [metric(:exesdb_emitter_crashes, 1, [], never_late(fields)), diagnostic(:emitter_crashed, fields, origin)]
    end
  end

  defp message(kind, _fields, _origin) when kind in ~w(ProcessLifecycle AlertAck AlertEscalation NotificationStatus), do: nil
  defp message(kind, fields, _origin) when is_map_key(@types, kind), do: Map.put(fields, :type, @types[kind])

  # Nothing in ExESDB 0.11 feeds the gateway's counters, so api_calls stays 0 under any load. A group is left out until one of its
  # counters has moved.
  defp message(:metrics_update, fields, _origin) do
    for {group, figures} <- as_map(fields.metrics),
        Enum.any?(as_map(figures), &moved?/1),
        {name, value} when is_number(value) <- as_map(figures) do
      metric(Enum.map_join([fields.package, group, name], "_", &Json.text/1), value, [], fields)
    end
  end

  defp message(kind, fields, origin), do: diagnostic(kind, fields, origin)

  defp moved?({name, value}), do: is_number(value) and value != 0 and name != :success_rate

  defp diagnostic(kind, fields, origin) do
    {head, data} = Map.split(fields, [:component, :node, :timestamp])
    data = if origin.store, do: Map.put_new(data, :store_id, origin.store), else: data
    Map.merge(%{type: "debug_trace", component: :ex_esdb, node: node(), trace_type: Json.text(kind), data: data}, head)
  end

  defp metric(name, value, tags, fields),
    do: %{type: "metric", name: name, value: value, labels: labels(tags), node: fields[:node], timestamp: fields[:timestamp]}

  defp labels(tags), do: for({name, value} <- tags, value != nil, into: %{}, do: {Json.text(name), Json.text(value)})

  # Tocsin raises no alert from a backlog. What ExESDB says only once must count however late it arrives.
  defp never_late(fields) do
    {time, fields} = Map.pop(fields, :timestamp)
    Map.put(fields, :reported_at, time)
  end

  # "2 failures in 17ms" repeats "1 failures in 9ms", but es2@10.0.0.2 is not es3@10.0.0.3.
  defp without_figures(title),
    do: title |> String.slice(0, 200) |> String.replace(~r/#\w+<[\d.]+>|(?<![\w.@-])\d+(\.\d+)?(?=(ms|s)?(?!\w|\.\d))/u, "N")

  defp as_map(nil), do: %{}
  defp as_map(%{} = map), do: Map.delete(map, :__struct__)
  defp as_map(other), do: if(Keyword.keyword?(other), do: Map.new(other), else: %{value: other})
end

defmodule TocsinForwarder.Outbox do
  @moduledoc """
  Holds the lines that wait for Tocsin, each with its priority. Alerts and health leave first and are dropped last, so an hour of
  metrics cannot push them out. Only the newest poll is kept, because it replaces the earlier ones.
  """
  require Logger

  @batch 500

  def new(most), do: %{poll: [], urgent: :queue.new(), routine: :queue.new(), count: 0, most: most, dropped: 0}

  def priority(%{type: type}) when type in ~w(system_alert metric_alert component_health cluster_health health_check), do: :urgent
  def priority(_message), do: :routine

  def replace_poll(outbox, lines), do: %{outbox | poll: Enum.map(lines, &{:poll, &1})}

  def add(outbox, lines), do: insert(outbox, lines, &:queue.in/2)

  @doc "Returns a batch that could not be sent to the front, without its poll."
  def put_back(outbox, batch), do: insert(outbox, batch |> Keyword.delete(:poll) |> Enum.reverse(), &:queue.in_r/2)

  @doc "Removes the next batch, which is empty if nothing waits."
  def take(outbox) do
    if outbox.dropped > 0, do: Logger.warning("#{outbox.dropped} messages for Tocsin were dropped")
    {first, urgent} = split(outbox.urgent, @batch)
    {second, routine} = split(outbox.routine, @batch - length(first))
    count = outbox.count - length(first) - length(second)
    {first ++ second ++ outbox.poll, %{outbox | poll: [], urgent: urgent, routine: routine, count: count, dropped: 0}}
  end

  defp split(queue, most) do
    {front, rest} = :queue.split(min(most, :queue.len(queue)), queue)
    {:queue.to_list(front), rest}
  end

  defp insert(outbox, lines, put) do
    for {priority, _} = line <- lines, reduce: outbox do
      outbox -> bound(%{outbox | priority => put.(line, outbox[priority]), count: outbox.count + 1})
    end
  end

  defp bound(%{count: count, most: most} = outbox) when count > most do
    if outbox.dropped == 0, do: Logger.warning("more than #{most} messages wait for Tocsin; the oldest are dropped")
    priority = if :queue.is_empty(outbox.routine), do: :urgent, else: :routine
    %{outbox | priority => :queue.drop(outbox[priority]), count: count - 1, dropped: outbox.dropped + 1}
  end

  defp bound(outbox), do: outbox
end

defmodule TocsinForwarder.Http do
  @moduledoc "Posts a batch to Tocsin."
  require Logger

  @timeout_ms 10_000

  @doc "Returns `{:sent, problems}` with the kind and text of each rejection, or else a reason to try the batch again."
  def post(url, token, batch) do
    headers = if token, do: [{~c"authorization", String.to_charlist("Bearer " <> token)}], else: []
    body = Enum.join(batch, "\n")
    request = {String.to_charlist(url), headers, ~c"application/x-ndjson", body}
    http = [timeout: @timeout_ms, connect_timeout: @timeout_ms, autoredirect: false] ++ tls(url)

    case :httpc.request(:post, request, http, body_format: :binary) do
      # a proxy may redirect, or know no such route, while Tocsin is being deployed
      {:ok, {{_, status, _}, _, _}} when status in 300..399 or status in [401, 403, 404, 405, 408, 429] or status >= 500 ->
        {:status, status}

      {:ok, {{_, status, _}, _, answer}} ->
        problems = rejections(answer)
        if status != 202 and problems == [], do: Logger.error("Tocsin has refused #{length(batch)} messages with status #{status}: #{answer}")
        {:sent, problems}

      {:error, reason} ->
        reason
    end
  end

  # A reason begins with the type and the field, as in "latency.percentile: expected …", and those are its kind.
  defp rejections(answer) do
    for [_, reason] <- Regex.scan(~r/"index":\d+,"error":"((?:[^"\\]|\\.)*)"/, answer) do
      {hd(String.split(reason, ":")), "Tocsin has rejected a message: " <> String.replace(reason, "\\\"", "\"")}
    end
  end

  defp tls("https" <> _ = url) do
    match = [match_fun: :public_key.pkix_verify_hostname_match_fun(:https)]
    host = String.to_charlist(URI.parse(url).host)

    [
      ssl: [
        verify: :verify_peer,
        cacerts: :public_key.cacerts_get(),
        depth: 5,
        server_name_indication: host,
        customize_hostname_check: match
      ]
    ]
  end

  defp tls(_), do: []
end

defmodule TocsinForwarder.Json do
  @moduledoc "Writes JSON without a library."

  @doc "Any term as iodata. Atoms, processes, tuples and the like become text."
  def encode(nil), do: "null"
  def encode(value) when is_boolean(value) or is_integer(value), do: to_string(value)
  def encode(value) when is_float(value), do: :erlang.float_to_binary(value, [:short])
  def encode(value) when is_atom(value), do: encode(Atom.to_string(value))
  def encode(%DateTime{} = value), do: encode(DateTime.to_iso8601(value))
  def encode(%_{} = value), do: encode(Map.from_struct(value))

  def encode(value) when is_map(value) do
    [?{, value |> Enum.map(fn {name, one} -> [encode(text(name)), ?:, encode(one)] end) |> Enum.intersperse(?,), ?}]
  end

  # length/1 fails the guard for an improper list
  def encode(value) when length(value) >= 0 do
    if value != [] and Keyword.keyword?(value),
      do: encode(Map.new(value)),
      else: [?[, value |> Enum.map(&encode/1) |> Enum.intersperse(?,), ?]]
  end

  def encode(value), do: [?", escape(text(value)), ?"]

  @doc "Any term as valid UTF-8."
  def text(value) when is_atom(value) or is_number(value), do: to_string(value)
  def text(value) when is_binary(value), do: if(String.valid?(value), do: value, else: inspect(value, binaries: :as_strings))
  def text(value), do: inspect(value)

  defp escape(text) do
    for <<char::utf8 <- text>>, into: "" do
      cond do
        char in [?", ?\\] -> <<?\\, char>>
        char < 32 -> "\\u" <> String.pad_leading(Integer.to_string(char, 16), 4, "0")
        true -> <<char::utf8>>
      end
    end
  end
end
