package io.tocsin.collect.scrape;

import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.KindKeys;
import java.net.URL;
import java.util.List;
import java.util.Optional;

/**
 * A way in which a scrape job finds its targets: its keys, their reader, and the sources that list the targets. A kind has no
 * state, and its keys are in the resource {@code NAME.yaml} of this package. When sources are read, what counts while one fails, and
 * what is stored for the next start is the same for all kinds.
 *
 * @param <S> the record with its settings in one job. A reload creates new sources if it is not equal to the former one
 */
public abstract class DiscoveryKind<S extends ScrapeSettings.Discovery> {
    private final String name;
    private final Class<S> type;

    /** @param name the key of a scrape job that chooses this kind */
    DiscoveryKind(String name, Class<S> type) {
        this.name = name;
        this.type = type;
    }

    /**
     * Finds the kind that some settings belong to.
     *
     * @throws IllegalArgumentException if they belong to none of the kinds
     */
    @SuppressWarnings("unchecked")
    static DiscoveryKind<ScrapeSettings.Discovery> of(ScrapeSettings.Discovery settings, List<DiscoveryKind<?>> kinds) {
        for (DiscoveryKind<?> kind : kinds) {
            if (kind.type.isInstance(settings)) {
                return (DiscoveryKind<ScrapeSettings.Discovery>) kind;
            }
        }
        throw new IllegalArgumentException(
                settings.getClass().getName() + " is no known kind of discovery; allowed: " + listed(kinds));
    }

    /** The names of kinds for a message: {@code files, dns or http_sd}. */
    static String listed(List<DiscoveryKind<?>> kinds) {
        return KindKeys.listed(kinds.stream().map(DiscoveryKind::name).toList(), " or ");
    }

    final String name() {
        return name;
    }

    /** The resource that declares the keys of this kind. */
    public final URL keys() {
        return DiscoveryKind.class.getResource(name + ".yaml");
    }

    /**
     * Reads the keys of this kind in a job, and reports mistakes to it.
     *
     * @return empty if the job does not use this kind; present also if it does so with a mistake
     */
    abstract Optional<S> read(ConfigSection job);

    /** Creates a source for each list of targets that the settings name. Runs on the event loop, so it must not read them. */
    abstract List<TargetSource> sources(S settings, TargetDiscovery.Scope scope);
}
