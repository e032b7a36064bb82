package io.tocsin.api;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.model.Limit;
import io.tocsin.monitor.port.Queries;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.serve.HttpFault;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The live streams of this member. Alerts arrive over the event bus from every member; {@link StreamFeed} polls the
 * rest while a stream is open. Runs on the event loop that starts it.
 */
final class StreamHub {
    @Limit("live streams")
    static final int MAX_STREAMS = 1000;

    @Limit("live streams of a client")
    static final int MAX_STREAMS_PER_CLIENT = 200;

    private static final int MAX_EVENTS = 10_000;
    private static final long MAX_BYTES = 16L * 1024 * 1024;

    /** Events within this time are sent together. */
    private static final Duration BATCH = Duration.ofMillis(25);

    private static final Duration TICK = Duration.ofSeconds(1);
    private static final int HEARTBEAT_TICKS = 10;

    /** After this time without a stream the events are discarded; a client that reconnects later receives a reset. */
    private static final int KEEP_TICKS = 600;

    private record ChunkKey(StreamFilter filter, long position) {}

    private final Vertx vertx;
    private final TimerClock clock;
    /** The open streams with the client that each counts for. */
    private final Map<StreamReader, String> readers = new LinkedHashMap<>();

    private final Map<ChunkKey, StreamRing.Chunk> chunks = new HashMap<>();
    private final StreamRing ring;
    private final StreamMeters meters;
    private final StreamFeed feed;
    private MessageConsumer<JsonObject> alerts;
    private Runnable stopTimer;
    private long ticks;
    private int idleTicks = KEEP_TICKS;
    private boolean deliveryPending;

    /**
     * Without streams.
     *
     * @param start distinguishes the event ids of this process from those of others
     */
    StreamHub(
            Vertx vertx,
            Queries queries,
            String start,
            AlertCountFeed counts,
            TimerClock clock,
            MeterRegistry registry) {
        this.vertx = vertx;
        this.clock = clock;
        this.ring = new StreamRing(start, MAX_EVENTS, MAX_BYTES);
        this.meters = new StreamMeters(registry, readers.keySet(), ring);
        this.feed = new StreamFeed(queries, this, meters, counts, clock);
    }

    void start() {
        alerts = vertx.eventBus().consumer(Address.ALERTS, message -> alert(message.body()));
        awaitTick();
    }

    /**
     * Not periodic: after a pause of the process, Vert.x runs all missed ticks of a period at once, and clients would have no time
     * to read between them.
     */
    private void awaitTick() {
        stopTimer = clock.after(TICK, () -> {
            awaitTick();
            tick();
        });
    }

    void stop() {
        stopTimer.run();
        alerts.unregister();
        List.copyOf(readers.keySet()).forEach(StreamReader::end);
        readers.clear();
    }

    /** Refuses a new stream if the limit in total or of this client is reached. */
    void checkLimits(RoutingContext ctx) {
        if (readers.size() >= MAX_STREAMS) {
            meters.refused("too many");
            throw HttpFault.busy("all " + MAX_STREAMS + " streams are in use; try again later");
        }
        if (Collections.frequency(readers.values(), Caller.of(ctx).limitKey()) >= MAX_STREAMS_PER_CLIENT) {
            meters.refused("too many of one client");
            throw HttpFault.busy(
                    "this client has the maximum of " + MAX_STREAMS_PER_CLIENT + " streams open; close one");
        }
    }

    /** Starts a stream as the response, whose headers are set. */
    void open(RoutingContext ctx, StreamFilter filter, String lastId) {
        idleTicks = 0;
        long from = lastId == null ? ring.next() : ring.after(lastId);
        StreamReader reader =
                new StreamReader(filter, ctx.response(), from == 0 ? ring.next() : from, one -> deliver(Set.of(one)));
        readers.put(reader, Caller.of(ctx).limitKey());
        // handlers on the response itself would replace those of others
        ctx.addEndHandler(any -> readers.remove(reader));
        ctx.response().setChunked(true);
        String id = ring.id(from == 0 ? ring.next() - 1 : from - 1);
        reader.send(Buffer.buffer("retry: 1000\nid: " + id + "\n\n"));
        if (from == 0) {
            reader.send(StreamEvent.text(id, "reset", Buffer.buffer("{}")));
        }
        feed.opened(filter);
        deliver(Set.of(reader));
    }

    private void alert(JsonObject alert) {
        feed.alertChanged(alert.getString("id"));
        String node = alert.getString("node") == null ? "" : alert.getString("node");
        publish(StreamTopic.ALERTS, "alert", alert.getString("cluster"), node, alert.getString("alert_type"), alert);
    }

    /** Sends an event to all streams whose filter matches, and keeps it for reconnecting clients. */
    void publish(StreamTopic topic, String name, String cluster, String node, String type, JsonObject data) {
        if (idleTicks >= KEEP_TICKS) {
            ring.skip();
            return;
        }
        meters.event();
        ring.add(number ->
                new StreamEvent(topic, cluster, node, type, StreamEvent.text(ring.id(number), name, data.toBuffer())));
        if (!deliveryPending && !readers.isEmpty()) {
            deliveryPending = true;
            clock.after(BATCH, () -> {
                deliveryPending = false;
                deliver(List.copyOf(readers.keySet()));
            });
        }
    }

    /** Sends readings to the streams that want them, without keeping them. */
    void sendReadings(StreamFilter filter, String name, Buffer data) {
        Map<Long, Buffer> texts = new HashMap<>();
        for (StreamReader reader : List.copyOf(readers.keySet())) {
            if (reader.filter().has(StreamTopic.READINGS)
                    && reader.filter().readingsOnly().equals(filter)) {
                Buffer text = texts.computeIfAbsent(reader.position(), at -> transientEvent(at, name, data));
                closeIfFailed(reader, reader.send(text));
            }
        }
    }

    /** Sends present figures of alerts to the streams that want them, without keeping them. */
    void sendFigures(List<JsonObject> figures) {
        Map<StreamFilter, List<JsonObject>> wanted = new HashMap<>();
        Map<ChunkKey, Buffer> texts = new HashMap<>();
        for (StreamReader reader : List.copyOf(readers.keySet())) {
            List<JsonObject> some = wanted.computeIfAbsent(
                    reader.filter(),
                    filter -> figures.stream()
                            .filter(one -> filter.matches(event(one)))
                            .toList());
            ChunkKey key = new ChunkKey(reader.filter(), reader.position());
            if (!some.isEmpty() && !reader.offer(texts.computeIfAbsent(key, any -> figures(key.position(), some)))) {
                meters.dropped("the client lags behind", some.size());
            }
        }
    }

    private static StreamEvent event(JsonObject figures) {
        String node = figures.getString("node") == null ? "" : figures.getString("node");
        return new StreamEvent(
                StreamTopic.ALERTS, figures.getString("cluster"), node, figures.getString("alert_type"), null);
    }

    private Buffer figures(long position, List<JsonObject> some) {
        return transientEvent(position, "figures", new JsonArray(some).toBuffer());
    }

    /**
     * An event that the ring does not keep. It has the id of the event before the reader's position, so a client that resumes
     * after it misses none.
     */
    private Buffer transientEvent(long position, String name, Buffer data) {
        return StreamEvent.text(ring.id(position - 1), name, data);
    }

    Set<StreamReader> readers() {
        return readers.keySet();
    }

    private void deliver(Iterable<StreamReader> targets) {
        for (StreamReader reader : targets) {
            closeIfFailed(reader, reader.deliver(ring, this::chunk));
        }
        chunks.clear();
    }

    /** Most streams share filter and position, so their text is built once. */
    private StreamRing.Chunk chunk(StreamFilter filter, long position) {
        return chunks.computeIfAbsent(new ChunkKey(filter, position), any -> ring.from(position, filter));
    }

    private void closeIfFailed(StreamReader reader, String reason) {
        if (reason != null && readers.containsKey(reader)) {
            meters.cutOff(reason);
            readers.remove(reader);
            reader.reset();
        }
    }

    private void tick() {
        ticks++;
        if (readers.isEmpty()) {
            if (++idleTicks == KEEP_TICKS) {
                ring.clear();
            }
            return;
        }
        List.copyOf(readers.keySet()).forEach(reader -> closeIfFailed(reader, reader.tick()));
        if (ticks % HEARTBEAT_TICKS == 0) {
            List.copyOf(readers.keySet()).forEach(StreamReader::heartbeat);
        }
        feed.poll();
    }
}
