# Stands in for Phoenix.PubSub on one node, and loads the forwarder.
defmodule Phoenix.PubSub do
  def subscribe(instance, topic), do: {:ok, _} = Registry.register(instance, topic, nil)

  # returns when the subscribers have passed the message on
  def broadcast(instance, topic, message) do
    for {process, _} <- Registry.lookup(instance, topic) do
      send(process, message)
      Wait.until(fn -> Process.info(process, [:message_queue_len, :status]) == [message_queue_len: 0, status: :waiting] end)
    end
  end
end

defmodule Wait do
  def until(condition) do
    unless condition.() do
      Process.sleep(5)
      until(condition)
    end
  end

  def until_sent(forwarder),
    do: until(fn -> match?(%{outbox: %{count: 0, poll: []}, sending: nil, polling: nil}, :sys.get_state(forwarder)) end)
end

Code.require_file("docs/examples/exesdb/tocsin_forwarder.ex")
