package io.tocsin.config.reload;

import io.tocsin.config.Settings;
import io.tocsin.model.Text;
import io.tocsin.platform.call.AppliancePart;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.call.StartFailure;
import io.tocsin.platform.log.LogFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives reloaded settings to the parts of the appliance, in the order of their start. If one of them fails, all parts return to the
 * settings in force. Its lock is held throughout a reload.
 */
public final class Reconfiguration implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Reconfiguration.class);

    /** Not a thread of Vert.x: a verticle that is deployed there would end with the verticle of that thread. */
    static final Executor OWN_THREAD = work -> new Thread(work, "tocsin-reload").start();

    /** A part, and how its settings are taken out of the whole configuration. */
    private record Entry<S>(AppliancePart<S> part, Function<Settings, S> section) {
        void prepare(Settings settings) throws StartFailure {
            part.prepare(section.apply(settings));
        }

        void apply(Settings settings) throws StartFailure {
            part.apply(section.apply(settings));
        }
    }

    private final List<Entry<?>> parts = new ArrayList<>();

    /** True once all parts run; false if the appliance ends before. */
    private final CompletableFuture<Boolean> started = new CompletableFuture<>();

    private volatile Settings inForce;
    private volatile boolean closed;

    /** For an appliance that starts with these settings. */
    public Reconfiguration(Settings atStart) {
        this.inForce = atStart;
    }

    /** Adds a part, which gets its section of the settings after those that were added before. Only during the start. */
    public <S> void add(AppliancePart<S> part, Function<Settings, S> section) {
        parts.add(new Entry<>(part, section));
    }

    /** All parts run; a reload waits until then. */
    public void started() {
        started.complete(true);
    }

    /** The settings in force. Any thread. */
    public Settings inForce() {
        return inForce;
    }

    /** Whether the appliance is stopping. Any thread. */
    boolean closed() {
        return closed;
    }

    /** See {@link ConfigTarget#apply}. */
    CompletionStage<Void> apply(Settings next) {
        return started.thenRunAsync(
                () -> {
                    try {
                        applyNow(next);
                    } catch (StartFailure fault) {
                        throw new CompletionException(fault);
                    }
                },
                OWN_THREAD);
    }

    private synchronized void applyNow(Settings next) throws StartFailure {
        if (closed) {
            throw new StartFailure("Tocsin is stopping", null);
        }
        try {
            for (Entry<?> entry : parts) {
                entry.prepare(next);
            }
            for (Entry<?> entry : parts) {
                entry.apply(next);
            }
        } catch (StartFailure | RuntimeException fault) {
            parts.forEach(this::takeBack);
            commit();
            throw fault;
        }
        commit();
        inForce = next;
    }

    private void takeBack(Entry<?> entry) {
        try {
            entry.apply(inForce);
        } catch (StartFailure | RuntimeException fault) {
            LOG.error(
                    LogFamily.FAILURE,
                    "❌ parts of a configuration that has failed are active until the next reload: {}",
                    Text.clean(Deployments.reason(fault)));
        }
    }

    private void commit() {
        parts.forEach(entry -> entry.part().commit());
    }

    /** Waits for settings that are being applied; takes no others. */
    @Override
    public synchronized void close() {
        closed = true;
        started.complete(false);
    }
}
