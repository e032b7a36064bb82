package io.tocsin.cli.sources.add;

import io.tocsin.collect.SourceSettings;
import io.tocsin.collect.scrape.ExporterSearch;
import io.tocsin.collect.scrape.SamplePage;
import io.tocsin.config.Settings;
import io.tocsin.connect.Connector;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.model.Reading;
import io.tocsin.monitor.query.WatchedAlerts;
import io.tocsin.platform.process.OpenFiles;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Looks at the named hosts and pages side by side, and enters in the configuration what is to be watched on them. */
public final class SiteAddition {
    /** Bounds the pages that are in memory at once. */
    private static final int MOST_AT_ONCE = 64;

    private final ConfigEdit edit;
    private final Settings settings;
    private final Map<String, String> labels;
    private final Duration timeout;
    private final ProbeWishes wishes;

    /**
     * For one command.
     *
     * @param labels of the new targets and probes
     * @param timeout how long a host may take to answer
     */
    public SiteAddition(ConfigEdit edit, Map<String, String> labels, Duration timeout, ProbeWishes wishes) {
        this.wishes = wishes;
        this.edit = edit;
        this.settings = edit.loaded().settings();
        this.labels = labels;
        this.timeout = timeout;
    }

    /** Changes the edit, and returns what has become of each address, in their order. Blocks. */
    public List<Outcome> add(List<Address> addresses, RunningMember member, Connector.Resolver resolver, Instant now) {
        List<String> names = addresses.stream()
                .filter(Address.Host.class::isInstance)
                .map(Address::host)
                .toList();
        // the rules are parsed while the hosts answer
        CompletableFuture<Function<List<Reading>, List<String>>> rules =
                CompletableFuture.supplyAsync(() -> names.isEmpty() ? null : parseRules());
        try (Network network = new Network(settings.proxies(), resolver)) {
            SourceSettings sources = settings.sources();
            Connector connector = network.connector("added");
            wishes.checkCa(connector);
            ExporterSearch search = new ExporterSearch(
                    connector,
                    sources.exporters().programs(),
                    new SamplePage.Reader(sources.mapping(), sources.exporters(), labels, now),
                    timeout);
            KnownTargets known = new KnownTargets(settings, member.discoveredTargets(), network, timeout);
            known.lookUp(names);
            HostAddition hosts = new HostAddition(edit, known, labels, rules::join);
            PageAddition pages = new PageAddition(edit, labels, wishes);
            List<Outcome> outcomes = new ArrayList<>();
            int atOnce = (int) Math.max(1, Math.min(MOST_AT_ONCE, OpenFiles.limit() / 2 / (search.connections() + 1)));
            for (int from = 0; from < addresses.size(); from += atOnce) {
                List<Supplier<Outcome>> begun = new ArrayList<>();
                for (Address address : addresses.subList(from, Math.min(addresses.size(), from + atOnce))) {
                    if (wishes.probesPortOf(address)) {
                        PortAddition ports = new PortAddition(edit, labels, wishes);
                        var visit = network.begin(() -> ports.visit(address, connector, timeout));
                        begun.add(() -> ports.add(address, visit.join()));
                    } else if (address instanceof Address.Host host) {
                        var found = network.begin(() -> search.search(host.host(), host.port()));
                        begun.add(() -> hosts.add(host, found.join()));
                    } else if (address instanceof Address.Page page) {
                        var visit = network.begin(() -> pages.visit(page, connector, timeout));
                        begun.add(() -> pages.add(page, visit.join()));
                    }
                }
                begun.forEach(one -> outcomes.add(one.get()));
            }
            hosts.insert();
            pages.insert();
            return outcomes;
        }
    }

    /** Null if they have errors, as a count would then miss rules. */
    private Function<List<Reading>, List<String>> parseRules() {
        RuleFolder folder = RuleFolder.read(settings.rules().path(), false).withoutDrafts();
        RuleFiles files = new RuleFiles(folder);
        return folder.problems().isEmpty() && files.errors().isEmpty() ? WatchedAlerts.typesOf(files) : null;
    }
}
