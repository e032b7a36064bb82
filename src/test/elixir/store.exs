# Stands in for the store :orders, with the answers that a real one gave. A test changes them with Store.answers/1.
defmodule Store do
  def answers(changes) do
    leader = {:orders, node()}

    healthy = [
      {node(), {:pong, :leader}},
      es2: {:pong, :follower},
      es3: {:pong, :follower},
      exists: true,
      members: {:ok, [leader, orders: :es2, orders: :es3], leader},
      consistent_query: {:ok, false, leader},
      key_metrics: log(50, 50, 50),
      streams: %{"s0" => 6, "s1" => 7, "s2" => 7},
      subscriptions: [],
      emitters: %{},
      data_dir: nil
    ]

    :persistent_term.put(Store, Keyword.merge(healthy, changes))
  end

  def log(last, written, committed) do
    %{state: :leader, membership: :voter, term: 2, snapshot_index: -1, commit_latency: 1,
      last_index: last, last_written_index: written, commit_index: committed, last_applied: committed}
  end

  def answer(question) do
    case Keyword.fetch!(:persistent_term.get(Store), question) do
      :hangs -> Process.sleep(:infinity)
      :undefined -> :erlang.error(:undef)
      answer -> answer
    end
  end
end

defmodule :khepri do
  def exists(:orders, _path, _options), do: Store.answer(:exists)
end

defmodule :ra do
  def members({:local, {:orders, _}}, _timeout), do: Store.answer(:members)
  def ping({:orders, member}, _timeout), do: Store.answer(member)
  def consistent_query({:orders, _}, _query, _timeout), do: Store.answer(:consistent_query)
  def key_metrics({:orders, _}), do: Store.answer(:key_metrics)
end

defmodule :ra_system do
  def fetch(system) do
    folder = Store.answer(:data_dir)
    if system == :khepri and folder != nil, do: %{name: :khepri, data_dir: folder, wal_data_dir: folder}, else: :undefined
  end
end

# It answers no question for the events themselves, so a poll that reads them fails.
defmodule :khepri_adv do
  def get_many(:orders, "/:streams", %{props_to_return: [:child_list_length]}), do: parent(:streams)
  def get_many(:orders, "/:subscriptions", %{props_to_return: [:child_list_length]}), do: parent(:subscriptions)

  def get_many(:orders, "/:streams/*", %{props_to_return: [:child_list_length]}),
    do: {:ok, Map.new(Store.answer(:streams), fn {name, events} -> {[:streams, name], %{child_list_length: events}} end)}

  def get_many(:orders, "/:subscriptions/*", _options),
    do: {:ok, Map.new(Enum.with_index(Store.answer(:subscriptions)), fn {one, key} -> {[:subscriptions, "#{key}"], %{data: one}} end)}

  defp parent(name) do
    children = Enum.count(Store.answer(name))
    {:ok, if(children == 0, do: %{}, else: %{[name] => %{child_list_length: children}})}
  end
end

defmodule :emitter_group do
  def members(:orders, topic), do: Map.get(Store.answer(:emitters), topic, [])
end

defmodule ExESDB.Topics do
  def sub_topic(_type, name, _selector), do: name
end

# The forwarder only looks whether clients have this call.
defmodule ExESDBGater.API do
  def get_version(_store, _stream), do: raise("a random worker says nothing about this node")
end

defmodule GatewayWorker do
  use GenServer
  def start_link(_), do: GenServer.start_link(__MODULE__, nil)
  def init(nil), do: {:ok, nil}
  def handle_call({:get_version, :orders, _stream}, _from, nil), do: {:reply, {:ok, -1}, nil}
end
