package io.tocsin.collect.scrape;

import io.tocsin.connect.ClientTlsFiles;
import io.tocsin.connect.Connector;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A job with its present targets, and those that have left it. Confined to one context. */
final class ScrapeJob {
    private static final Logger log = LoggerFactory.getLogger(ScrapeVerticle.class);

    private final ScrapeSettings settings;
    private final TargetDiscovery discovery;
    private final TargetMemory memory;
    private final DiscoveryAlert alert;
    private final WorkerExecutor workers;

    /** Targets that were scraped before and may be gone, as long as their cluster does not know it. */
    private final Set<ScrapeTarget> leaving;

    private TargetDiscovery.Found found = TargetDiscovery.Found.NOTHING;
    private TargetLists stored;
    private boolean searching;
    private boolean storing;
    private boolean storeFails;

    /** How many messages that a target is gone wait for their evaluation. */
    private int unconfirmed;

    private final ClientTlsFiles certificates;
    private final Connector connector;
    private ScrapeClients clients;

    /** @param problem takes what is wrong with its discovery for an alert; null if nothing is */
    ScrapeJob(ScrapeSettings settings, TargetDiscovery.Scope scope, TargetMemory memory, Consumer<String> problem) {
        this.settings = settings;
        this.certificates = new ClientTlsFiles(settings.tls());
        this.memory = memory;
        this.workers = scope.workers();
        this.connector = scope.connector();
        this.clients = new ScrapeClients(settings, connector);
        this.stored = restore(settings.job(), memory.stored().get(settings.job()));
        this.discovery = new TargetDiscovery(settings, scope, stored);
        this.leaving = new HashSet<>(discovery.former());
        this.alert = new DiscoveryAlert(scope.collector().clock(), problem);
    }

    /** Goes on in the place of a job of the same name with other settings: its targets are gone unless they are found again. */
    ScrapeJob(ScrapeSettings settings, TargetDiscovery.Scope scope, ScrapeJob former, Consumer<String> problem) {
        this.settings = settings;
        this.certificates = new ClientTlsFiles(settings.tls());
        this.memory = former.memory;
        this.workers = scope.workers();
        this.connector = scope.connector();
        this.clients = new ScrapeClients(settings, connector);
        this.stored = former.stored;
        this.discovery = new TargetDiscovery(settings, scope, former.discovery.lists());
        this.leaving = new HashSet<>(former.leaving);
        this.alert = new DiscoveryAlert(scope.collector().clock(), problem);
    }

    private static TargetLists restore(String job, String document) {
        try {
            return document == null ? TargetLists.NONE : TargetLists.decode(document);
        } catch (IOException e) {
            log.warn(LogFamily.FAILURE, "❌ the stored targets of job {} cannot be read, and are replaced", job);
            return TargetLists.NONE;
        }
    }

    ScrapeSettings settings() {
        return settings;
    }

    /** The clients with the present certificates. */
    ScrapeClients clients() {
        return clients;
    }

    List<ScrapeTarget> targets() {
        return found.targets();
    }

    /** Why there may be other targets, a line each. */
    List<String> problems() {
        return found.problems();
    }

    /** Reads the sources that are due; calls {@code done} when all have answered, and before if one takes long. */
    void search(Runnable done) {
        if (searching) {
            update();
            done.run();
        }
        searching = true;
        discovery.search().onComplete(all -> {
            if (searching) {
                searching = false;
                update();
                done.run();
            }
        });
    }

    private void update() {
        TargetDiscovery.Found now = discovery.found();
        if (now != found) {
            logChanges(now);
            // no member scrapes these, so none would miss them
            found.targets().stream()
                    .filter(target -> target.address().lacksQuery())
                    .forEach(this::leaves);
            found = now;
        }
        alert.update(found);
    }

    /** Notes that a target which this member has scraped is no longer found. If too many wait, its node will be silent. */
    void leaves(ScrapeTarget target) {
        if (leaving.size() < 2 * TargetDiscovery.MAX_TARGETS) {
            leaving.add(target);
        }
    }

    /** The targets that have left and have not been {@link #reported}, also if they may be found again. */
    Set<ScrapeTarget> leaving() {
        return leaving;
    }

    /** The targets that are gone for certain and have not been {@link #reported}. */
    List<ScrapeTarget> gone() {
        if (leaving.isEmpty() || !found.complete()) {
            return List.of();
        }
        found.targets().forEach(leaving::remove);
        return List.copyOf(leaving);
    }

    /** Notes the report that a target is gone. If it fails, the target is among the {@link #gone} ones again. */
    void reported(ScrapeTarget target, Future<?> report) {
        leaving.remove(target);
        unconfirmed++;
        report.onComplete(sent -> {
            unconfirmed--;
            if (sent.failed()) {
                leaving.add(target);
            }
        });
    }

    /** Whether the clusters know of all targets that are gone. Until then the former ones stay stored for a restart. */
    private boolean isSettled() {
        return found.complete() && leaving.isEmpty() && unconfirmed == 0;
    }

    /** Stores the targets if they have changed. */
    void store() {
        TargetLists lists = discovery.lists();
        if (storing || !isSettled() || lists.equals(stored)) {
            return;
        }
        storing = true;
        Context context = Vertx.currentContext();
        workers.executeBlocking(lists::encode, false)
                .compose(
                        document -> Future.fromCompletionStage(memory.store().apply(settings.job(), document), context))
                .onComplete(done -> {
                    if (done.succeeded()) {
                        stored = lists;
                    } else if (!storeFails) {
                        String why = Text.clean(String.valueOf(done.cause().getMessage()));
                        log.warn(
                                LogFamily.FAILURE,
                                "❌ targets of job {} are not stored: {}; trying again",
                                settings.job(),
                                why);
                    }
                    storeFails = done.failed();
                    storing = false;
                });
    }

    /**
     * Stores the targets without waiting. A member that was restarted with a new configuration has stored others, which would
     * hide from this one what it no longer scrapes after its own restart.
     */
    void storeAgain() {
        if (isSettled()) {
            memory.store().apply(settings.job(), discovery.lists().encode());
        }
    }

    private void logChanges(TargetDiscovery.Found now) {
        if (!now.problems().isEmpty() && !now.problems().equals(found.problems())) {
            String problems = Text.clean(Text.cut(String.join("; ", now.problems()), 500));
            log.warn(LogFamily.FAILURE, "❌ targets of job {}: {}", settings.job(), problems);
        }
        if (!new HashSet<>(now.targets()).equals(new HashSet<>(found.targets()))) {
            int count = now.targets().size();
            log.info(LogFamily.SUCCESS, "📈 targets of job {}: {}", settings.job(), count);
        }
    }

    /** Calls {@code changed} if the files with certificates were replaced since the last call. */
    void checkCertificates(Runnable changed) {
        if (certificates.isEmpty()) {
            return;
        }
        workers.executeBlocking(certificates::replaced, false).onSuccess(replaced -> {
            if (replaced) {
                clients = new ScrapeClients(settings, connector);
                changed.run();
            }
        });
    }
}
