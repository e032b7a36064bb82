package io.tocsin.collect.probe;

import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.PollLoop;
import io.tocsin.collect.SourceReporter;
import io.tocsin.collect.Stagger;
import io.tocsin.connect.Connector;
import io.tocsin.model.BoundedMap;
import io.tocsin.model.CheckResult;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.sources.CertificateMetrics;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one probe at its interval and reports the result as a {@code health_check}, and its component's health as a
 * {@code component_health} (see {@link ComponentHealthState}); the result of a plugin as {@link NagiosPlugin} says; a certificate as {@link CertificateReadings} says. Source
 * {@code probe:<name>}.
 */
public final class ProbeVerticle extends VerticleBase {
    private static final Logger log = LoggerFactory.getLogger(ProbeVerticle.class);

    /** For so long a pass still tells the reason of the last failure, which an alert about occasional failures quotes. */
    private static final Duration ERROR_REPEATED_FOR = Duration.ofHours(1);

    /** A probe that keeps failing forgets no server, and may be led to another one each time. */
    private static final int MOST_SERVERS = 100;

    private final ProbeSettings settings;
    private final ProbeKind<ProbeSettings.Target> kind;
    private final ComponentHealthState components;
    private final Stagger stagger;
    private final CollectorContext collector;
    private final Function<Vertx, Probe> factory;
    private final Duration ttl;
    private Future<?> mayBegin = Future.succeededFuture();
    private Probe probe;
    private boolean stopped;
    private PollLoop pollLoop;
    private SourceReporter reporter;

    private BiConsumer<HealthCheck, Duration> history = (check, covered) -> {};

    /** When the last check ended, and the last one that failed; null before there was one. */
    private Instant checkedAt;

    private HealthCheck failed;

    /**
     * The metric of each server's last certificate, by its host behind a redirect, or by null for the configured server. The value is null
     * until the cluster knows that the other metric is gone.
     */
    private final Map<String, String> certificateMetrics =
            Collections.synchronizedMap(BoundedMap.lastUsed(MOST_SERVERS));

    /**
     * For one probe.
     *
     * @param kind that of its target
     * @param components shared by all probes of this process
     * @param stagger spreads the checks of all probes over their intervals
     * @param collector this host, which reports failures of the probe itself
     * @param connector reaches the target
     */
    public ProbeVerticle(
            ProbeSettings settings,
            ProbeKind<ProbeSettings.Target> kind,
            ComponentHealthState components,
            Stagger stagger,
            CollectorContext collector,
            Connector connector) {
        this(
                settings,
                kind,
                components,
                stagger,
                collector,
                vertx -> kind.probe(settings.target(), settings.timeout(), vertx, connector));
    }

    /** With another implementation of the check. */
    ProbeVerticle(
            ProbeSettings settings,
            ProbeKind<ProbeSettings.Target> kind,
            ComponentHealthState components,
            Stagger stagger,
            CollectorContext collector,
            Function<Vertx, Probe> factory) {
        this.settings = settings;
        this.kind = kind;
        this.components = components;
        this.stagger = stagger;
        this.collector = collector;
        this.factory = factory;
        this.ttl = settings.every().multipliedBy(3).plus(settings.timeout());
    }

    /** Holds the first check back until a future is complete. Call it before the verticle is deployed. */
    public ProbeVerticle beginningAfter(Future<?> awaited) {
        mayBegin = awaited;
        return this;
    }

    /** Adds its results to a history. Call it before the verticle is deployed. */
    public ProbeVerticle keepingIn(ProbeHistory kept) {
        history = kept::add;
        return this;
    }

    @Override
    public Future<?> start() {
        reporter = new SourceReporter(vertx, "probe:" + settings.name(), collector, ttl);
        pollLoop = new PollLoop(reporter, collector, settings.every(), ttl);
        pollLoop.whileQueued(() -> probe.isQueued(), this::repeatHealth);
        if (settings.timeout().equals(settings.every())) {
            pollLoop.catchUp();
        }
        mayBegin.onComplete(any -> context.runOnContext(turn -> {
            if (!stopped) {
                pollLoop.start(stagger, this::round);
            }
        }));
        log.info(
                LogFamily.SUCCESS,
                "🩺 probe {} checks {} of {} every {}",
                Text.clean(settings.name()),
                Text.clean(settings.component()),
                Text.clean(settings.node()),
                Text.duration(settings.every()));
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        stopped = true;
        pollLoop.stop();
        if (probe != null) {
            probe.close();
        }
        return Future.succeededFuture();
    }

    /**
     * Says that the series of a probe that has stopped are gone, which ends their alerts; not those that probes go on with.
     *
     * @param others the probes from now on
     * @param kinds the kinds of those
     */
    public void reportGone(List<ProbeSettings> others, List<ProbeKind<?>> kinds) {
        List<ProbeSettings> ofNode = others.stream()
                .filter(other -> other.cluster().equals(settings.cluster())
                        && other.node().equals(settings.node()))
                .toList();
        boolean plugin = settings.target() instanceof ProbeSettings.Nagios;
        boolean checkGoesOn = ofNode.stream()
                .anyMatch(other -> other.name().equals(settings.name())
                        && other.target() instanceof ProbeSettings.Nagios == plugin);
        boolean componentGoesOn = ofNode.stream()
                .anyMatch(other -> other.component().equals(settings.component())
                        && !(other.target() instanceof ProbeSettings.Nagios));
        Instant now = collector.now();
        List<Reading> gone = new ArrayList<>();
        for (Telemetry last : reporter.latest()) {
            boolean fromSettings = last instanceof Metric && !plugin;
            if (last instanceof Reading reading
                    && !fromSettings
                    && !(last instanceof ComponentHealth)
                    && !checkGoesOn) {
                gone.add(reading);
            }
        }
        // it is not among the latest readings while it is unknown
        if (!plugin && !componentGoesOn) {
            Head head = Head.of(settings.cluster(), settings.node(), now, ttl).describedBy(settings.labels());
            gone.add(new ComponentHealth(head, settings.component(), HealthStatus.HEALTHY, Map.of(), now));
        }
        // these are not among the latest readings while the server is down
        String server = kind.tlsServer(settings.target());
        if (server != null
                && ofNode.stream()
                        .noneMatch(other -> other.name().equals(settings.name())
                                && server.equals(ProbeKind.of(other, kinds).tlsServer(other.target())))) {
            gone.addAll(CertificateReadings.series(
                    null, settings.name(), Head.of(settings.cluster(), settings.node(), now, ttl)));
        }
        if (settings.target() instanceof ProbeSettings.Http page
                && ofNode.stream().noneMatch(other -> goesTheSameWay(other, page))) {
            Head head = Head.of(settings.cluster(), settings.node(), now, ttl);
            // a redirect from http to https gives a probe without TLS a certificate of its own
            knownServers().stream()
                    .filter(host -> host != null || server == null)
                    .forEach(host -> gone.addAll(CertificateReadings.series(host, settings.name(), head)));
        }
        Set<String> metrics = new TreeSet<>(kind.metrics(settings.target()));
        ofNode.stream()
                .filter(other -> other.name().equals(settings.name()))
                .forEach(other -> metrics.removeAll(ProbeKind.of(other, kinds).metrics(other.target())));
        metrics.forEach(name -> gone.add(metric(name, 0, Head.of(settings.cluster(), settings.node(), now, ttl))));
        if (others.stream().noneMatch(other -> other.name().equals(settings.name()))) {
            gone.add(reporter.ownHealth());
        }
        String reason = "probe " + settings.name() + " was removed from the configuration, or checks something else";
        reporter.sendLast(gone.stream()
                .<Telemetry>map(reading -> SystemState.gone(reading, reason, now))
                .toList());
    }

    private boolean goesTheSameWay(ProbeSettings other, ProbeSettings.Http page) {
        return other.name().equals(settings.name())
                && other.target() instanceof ProbeSettings.Http next
                && next.followRedirects()
                && next.url().equals(page.url());
    }

    private Future<List<Telemetry>> round() {
        if (probe == null) {
            // created here rather than at the start, so that an invalid target fails this probe only
            probe = factory.apply(vertx);
        }
        long from = System.nanoTime();
        return probe.check()
                // stopping breaks off a check, which is no failure of its component
                .map(answer -> {
                    Duration ran = Duration.ofNanos(System.nanoTime() - from);
                    double tookMs = millis(answer.took() == null ? ran : answer.took());
                    return stopped ? List.<Telemetry>of() : stretched(remembered(findings(answer, tookMs), ran));
                })
                // a probe that cannot run knows nothing about its component
                .onFailure(cause -> {
                    // the probe that has replaced a stopped one keeps its count of failures
                    if (!stopped) {
                        components.forget(settings);
                    }
                });
    }

    /**
     * Keeps the node from counting as silent while Tocsin does not ask it. The check itself is not repeated, so no run counts twice,
     * and a wait of minutes still shows as a silent check.
     */
    private void repeatHealth() {
        ComponentHealth health = components.current(settings, collector.now());
        if (health != null) {
            reporter.sendLast(List.of(health));
        }
    }

    private List<Telemetry> remembered(List<Telemetry> found, Duration ran) {
        for (Telemetry one : found) {
            if (one instanceof HealthCheck check) {
                history.accept(check, covered(check, ran));
                checkedAt = check.receivedAt();
                failed = check.result() == CheckResult.PASS ? failed : check;
            }
        }
        return found;
    }

    /** The time since the last check, unless a turn was missed, as when the machine was suspended. A slow check misses none. */
    private Duration covered(HealthCheck check, Duration ran) {
        Duration since = checkedAt == null ? Duration.ZERO : Duration.between(checkedAt, check.receivedAt());
        Duration longest = settings.every().multipliedBy(3).dividedBy(2).plus(ran);
        return since.isNegative() || since.compareTo(longest) > 0 ? Duration.ZERO : since;
    }

    private List<Telemetry> stretched(List<Telemetry> found) {
        return found.stream()
                .map(one -> one instanceof HealthCheck check ? collector.stretched(check) : one)
                .toList();
    }

    private List<Telemetry> findings(ProbeResult answer, double tookMs) {
        Instant now = collector.now();
        Head head = Head.of(settings.cluster(), settings.node(), now, ttl);
        if (settings.target() instanceof ProbeSettings.Nagios plugin) {
            return NagiosPlugin.telemetry(settings, plugin.words(), answer, tookMs, head).stream()
                    .<Telemetry>map(one -> labelled((Reading) one))
                    .toList();
        }
        Map<String, Object> details = new LinkedHashMap<>(answer.details());
        if (kind.connectsToNode()) {
            details.put(HealthCheck.OBSERVER, collector.observer());
        }
        details.put(HealthCheck.COMPONENT, settings.component());
        if (answer.result() == CheckResult.PASS
                && failed != null
                && failed.error() != null
                && failed.receivedAt().plus(ERROR_REPEATED_FOR).isAfter(now)) {
            details.put("last_error", failed.error());
        }
        if (answer.certificate() != null) {
            details.putAll(CertificateReadings.details(answer.certificate()));
        }
        List<Telemetry> found = new ArrayList<>();
        found.add(labelled(new HealthCheck(head, settings.name(), answer.result(), tookMs, details, answer.error())));
        ComponentHealth health = components.update(settings, answer, tookMs, ttl, now);
        if (health != null) {
            found.add(health);
        }
        answer.values().forEach(value -> found.add(labelled(metric(value.label(), value.value(), head))));
        for (SeenCertificate seen : answer.certificates()) {
            Metric left = CertificateReadings.left(seen, settings.name(), head);
            Head described = left.head().describedBy(settings.labels());
            found.add(left.with(described.describedBy(Map.of(CertificateMetrics.HOST, seen.host()))));
            endOtherCertificateMetric(seen.redirected() ? seen.host() : null, left);
        }
        if (answer.result() == CheckResult.PASS) {
            endCertificatesOffTheWay(answer, head);
        }
        return found;
    }

    private Metric metric(String name, double value, Head head) {
        return new Metric(head.labelled(Map.of(CertificateMetrics.CHECK, settings.name())), name, value);
    }

    private Reading labelled(Reading reading) {
        return reading.with(reading.head().describedBy(settings.labels()));
    }

    /**
     * Ends the alert on a former certificate of the other kind, whose series gets no more readings. That certificate may have been
     * seen before a restart, so the first reading counts as a change.
     */
    private void endOtherCertificateMetric(String redirectedTo, Metric present) {
        if (present.name().equals(certificateMetrics.put(redirectedTo, present.name()))) {
            return;
        }
        String reason = "probe " + settings.name() + " reports " + present.name() + " for the present certificate";
        List<Telemetry> gone = CertificateReadings.series(redirectedTo, settings.name(), present.head()).stream()
                .filter(other -> !other.name().equals(present.name()))
                .<Telemetry>map(other -> SystemState.gone(other, reason, present.receivedAt()))
                .toList();
        reporter.sendLast(gone).onSuccess(evaluated -> {
            if (!evaluated) {
                certificateMetrics.put(redirectedTo, null);
            }
        });
    }

    /** Ends the alerts on the servers that a check has passed without. One that fails may only have stopped short of them. */
    private void endCertificatesOffTheWay(ProbeResult passed, Head head) {
        for (String host : knownServers()) {
            if (host != null
                    && passed.certificates().stream()
                            .noneMatch(seen -> seen.redirected() && seen.host().equals(host))) {
                String reason = "probe " + settings.name() + " is no longer redirected to " + host;
                List<Telemetry> gone = CertificateReadings.series(host, settings.name(), head).stream()
                        .<Telemetry>map(one -> SystemState.gone(one, reason, head.receivedAt()))
                        .toList();
                reporter.sendLast(gone).onSuccess(evaluated -> {
                    if (evaluated) {
                        certificateMetrics.remove(host);
                    }
                });
            }
        }
    }

    /** A copy of the keys of {@link #certificateMetrics}. */
    private List<String> knownServers() {
        return new ArrayList<>(certificateMetrics.keySet());
    }

    private static double millis(Duration time) {
        return Math.rint(time.toNanos() / 10_000.0) / 100;
    }
}
