package io.tocsin.collect.probe;

import io.tocsin.connect.Connector;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.KindKeys;
import io.vertx.core.Vertx;
import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * A kind of probe: its keys, the reader of its target, and the check. A kind has no state, and its keys are in the resource {@code
 * NAME.yaml} of this package.
 *
 * @param <T> the record with what such a probe checks. A reload restarts a probe whose target is not equal to its former one
 */
public abstract class ProbeKind<T extends ProbeSettings.Target> {
    /** The default time limit of a check. */
    static final Duration USUAL_TIMEOUT = Duration.ofSeconds(2);

    private final String name;
    private final Class<T> type;
    private final List<String> options;

    /**
     * @param name the key that chooses this kind
     * @param options the keys that only this kind allows, or only some kinds
     */
    ProbeKind(String name, Class<T> type, String... options) {
        this.name = name;
        this.type = type;
        this.options = List.of(options);
    }

    /**
     * Finds the kind of a probe.
     *
     * @throws IllegalArgumentException if none of the kinds checks such a target
     */
    @SuppressWarnings("unchecked")
    public static ProbeKind<ProbeSettings.Target> of(ProbeSettings probe, List<ProbeKind<?>> kinds) {
        for (ProbeKind<?> kind : kinds) {
            if (kind.type.isInstance(probe.target())) {
                return (ProbeKind<ProbeSettings.Target>) kind;
            }
        }
        throw new IllegalArgumentException("probe " + probe.name() + " has a target of no known kind; allowed: "
                + KindKeys.listed(kinds.stream().map(ProbeKind::name).toList(), " or "));
    }

    final String name() {
        return name;
    }

    final List<String> options() {
        return options;
    }

    /** The resource that declares the keys of this kind. */
    public final URL keys() {
        return ProbeKind.class.getResource(name + ".yaml");
    }

    /**
     * Reads the keys of this kind, and reports mistakes to the entry. It is called for probes of other kinds too, so that every key
     * is checked; their values are null or the default then, and the result is ignored.
     *
     * @return may be null if the key of this kind is not set or a mistake was reported
     */
    abstract T read(ConfigSection entry);

    /**
     * Creates the check. An exception fails only this probe.
     *
     * @param timeout the time limit of one check, which the check has to keep itself
     */
    abstract Probe probe(T target, Duration timeout, Vertx vertx, Connector connector);

    /** The default of the key {@code timeout}, unless the interval is shorter. */
    Duration usualTimeout(ConfigSection entry) {
        return USUAL_TIMEOUT;
    }

    /** Whether a check connects to the node, so that it tells whether this member can reach that node. */
    public boolean connectsToNode() {
        return false;
    }

    /** Whether a check may go through a proxy, so that the probe restarts when the proxies change. */
    public boolean usesProxies() {
        return false;
    }

    /** The names of the metrics that its configuration gives a probe. */
    Set<String> metrics(T target) {
        return Set.of();
    }

    /** The host and port whose certificate the probe reports; null for a target without TLS. */
    String tlsServer(T target) {
        return null;
    }
}
