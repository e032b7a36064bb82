package io.tocsin;

import io.tocsin.api.HttpSettings;
import io.tocsin.config.Settings;
import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.membership.Membership;
import io.tocsin.model.Text;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.oncall.DefaultRoute;
import io.tocsin.oncall.Recipients;
import io.tocsin.platform.log.LogBlock;
import io.tocsin.platform.process.ProductVersion;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The log lines after a start: address, accounts, rules, sources, receivers, store, bus. */
final class StartupBanner {
    private StartupBanner() {}

    /** The audit entry that names the rules in force at the start. */
    static JsonObject auditEntry(RuleSet rules) {
        return new JsonObject()
                .put("actor", "start")
                .put("action", "reload")
                .put("target", "rules")
                .put("outcome", "ok")
                .put("detail", "taken, hash " + rules.hash());
    }

    /**
     * The names that routes have and the configuration lacks, sorted. Nobody has to use {@code slack} and {@code pagerduty}, so the default
     * rules count only if there are receivers and they lead to none.
     */
    static Set<String> missingReceivers(Settings settings, RuleSet rules, Recipients recipients) {
        Set<String> names = new TreeSet<>(rules.routedReceivers());
        boolean onlyLog = settings.receivers().size() == 1;
        if (onlyLog || DefaultRoute.NAMES.stream().anyMatch(recipients::covers)) {
            Set<String> written = new TreeSet<>(rules.receiversOfRules(false));
            rules.routes().rows().forEach(row -> written.addAll(row.target().receivers()));
            names.removeIf(name -> DefaultRoute.NAMES.contains(name) && !written.contains(name));
        }
        names.removeIf(recipients::covers);
        return names;
    }

    /** {@code rulesFrom} says where the rules were read. */
    static LogBlock of(Settings settings, RuleSet rules, String rulesFrom, Membership members, String address) {
        Map<String, Long> families = new TreeMap<>(
                rules.rules().stream().collect(Collectors.groupingBy(RuleInfo::family, Collectors.counting())));
        return LogBlock.of("★ TOCSIN IS UP ★")
                .with("Version", ProductVersion.running().description())
                .with("API", api(settings, address))
                .with("Accounts", accounts(settings.http()))
                .with(
                        "Rules",
                        rules.rules().size() + " rules ("
                                + families.entrySet().stream()
                                        .map(one -> one.getKey() + " " + one.getValue())
                                        .collect(Collectors.joining(", "))
                                + "), hash " + rules.hash() + ", from " + rulesFrom)
                .with("Drafts", rules.drafts().isEmpty() ? null : String.join(", ", rules.drafts()) + ": not active")
                .with("Sources", sources(settings))
                .with(
                        "Clusters",
                        settings.clusters().isEmpty()
                                ? null
                                : settings.clusters().stream()
                                        .map(one -> one.cluster() + " (" + Text.counted(one.size(), "node")
                                                + ", quorum " + one.quorum() + ")")
                                        .collect(Collectors.joining(", ")))
                .with("Receivers", receivers(settings))
                .with("Store", settings.store().url())
                .with(
                        "Bus",
                        members.address() == null
                                ? "local to this process"
                                        + (settings.http().accounts().required()
                                                        && settings.hazelcast().keyFile() == null
                                                ? "; with accounts, applications need hazelcast.key_file to join"
                                                : "")
                                : "Hazelcast " + settings.hazelcast().clusterName() + " at " + members.address() + ", "
                                        + Text.counted(members.size(), "member")
                                        + (members.keyId() == null ? "" : ", key " + members.keyId()))
                .with("Stop", System.getenv("NOTIFY_SOCKET") == null ? "Ctrl-C" : "sudo systemctl stop tocsin");
    }

    /** An address such as 0.0.0.0 is none that a browser can open. */
    private static String api(Settings settings, String address) {
        if (!List.of("0.0.0.0", "::").contains(settings.http().host())) {
            return address;
        }
        String listens = address.substring(0, address.indexOf(':')) + " on port "
                + address.substring(address.lastIndexOf(':') + 1) + " of every address of this machine";
        return settings.link() == null ? listens : settings.link() + " (" + listens + ")";
    }

    private static String receivers(Settings settings) {
        String names = settings.receiversWithoutWays().stream()
                .map(ReceiverSettings::name)
                .collect(Collectors.joining(", "));
        return settings.receivers().size() == 1
                ? names + " only; to get alerts on your phone: ./tocsin add ntfy URL"
                : names;
    }

    private static String accounts(HttpSettings http) {
        return http.accounts().required()
                ? Stream.of(
                                http.accounts().users(),
                                http.accounts().tokens(),
                                http.accounts().oidc() == null
                                        ? null
                                        : http.accounts().oidc().issuer())
                        .filter(Objects::nonNull)
                        .map(place -> Text.clean(place.toString()))
                        .collect(Collectors.joining(", "))
                : "none: every client that reaches the API has full access";
    }

    private static String sources(Settings settings) {
        List<String> watched = new ArrayList<>();
        if (settings.host().enabled()) {
            watched.add("this host as node " + settings.host().node() + " every "
                    + Text.duration(settings.host().every()));
        }
        settings.probes().forEach(probe -> watched.add(probe.name()));
        settings.sources().scrape().forEach(job -> watched.add("scrape job " + job.job()));
        int queries = settings.sources().queries().size();
        if (queries > 0) {
            watched.add(queries == 1 ? "1 query" : queries + " queries");
        }
        return watched.isEmpty() ? "pushed telemetry" : String.join(", ", watched) + ", pushed telemetry";
    }
}
