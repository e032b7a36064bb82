package io.tocsin.cli.run.check;

import io.tocsin.collect.scrape.ScrapeSettings;
import io.tocsin.config.Settings;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.evaluate.tables.ExternalReference;
import io.tocsin.evaluate.tables.NodePattern;
import io.tocsin.evaluate.tables.RowNames;
import io.tocsin.evaluate.tables.SpellingCheck;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Text;
import io.tocsin.model.Topology;
import io.tocsin.store.NodeLookup;
import io.tocsin.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Warns about exceptions for nodes that do not exist, and about any row whose names are in the wrong letter case. Nodes also come by
 * discovery or with their readings, so only the store knows them all. Without it, as before the first start, only another spelling of
 * a configured node is reported: {@code web1} for {@code web-1}.
 */
public final class NodeCheck {
    private NodeCheck() {}

    /**
     * The warnings about the tables of a rules folder. Blocks.
     *
     * @param texts its files by name
     */
    public static List<RuleProblem> found(Map<String, String> texts, Settings settings) {
        Map<String, String> tables = new TreeMap<>(texts);
        tables.keySet().removeIf(file -> !RuleFolder.isTable(file));
        RuleFiles files = new RuleFiles(tables);
        List<String> stored = files.rowNames().hasNodes() ? stored(settings) : List.of();
        Set<String> nodes = configured(settings);
        nodes.addAll(stored);
        SpellingCheck spellings = new SpellingCheck();
        spellings.use(files.rowNames());
        nodes.forEach(node -> spellings.see(RowNames.NODE, node));
        showLabels(settings, spellings);
        List<RuleProblem> found = unknown(files.references(), nodes, stored);
        found.addAll(spellings.warningsBeside(found));
        return found;
    }

    private static void showLabels(Settings settings, SpellingCheck spellings) {
        for (Topology cluster : settings.clusters()) {
            spellings.see("cluster", cluster.cluster());
            cluster.nodes().forEach(node -> spellings.see(RowNames.NODE, node));
        }
        settings.sources().scrape().forEach(job -> job.labels().forEach(spellings::see));
        settings.sources().checkIns().values().forEach(job -> job.labels().forEach(spellings::see));
        settings.probes().forEach(probe -> probe.labels().forEach(spellings::see));
    }

    /** A warning for each reference of the kind {@code NODE} that fits no node. */
    private static List<RuleProblem> unknown(
            List<ExternalReference> references, Set<String> nodes, List<String> stored) {
        List<ExternalReference> named = references.stream()
                .filter(one -> one.kind() == ExternalReference.Kind.NODE)
                .toList();
        List<RuleProblem> found = new ArrayList<>();
        for (ExternalReference one : named) {
            if (nodes.contains(one.name()) || nodes.stream().anyMatch(new NodePattern(one.name())::fits)) {
                continue;
            }
            Optional<String> respelled = nodes.stream()
                    .filter(node -> plain(node).equals(plain(one.name())))
                    .findFirst();
            if (respelled.isPresent() || !stored.isEmpty()) {
                String hint = respelled
                        .or(() -> DidYouMean.of(one.name(), nodes))
                        .map(near -> "did you mean " + near + "?")
                        .orElse("correct the name or delete the row, unless that node is still to come");
                String what = "no known node is called " + Text.quoted(one.name(), 80) + ", so this row has no effect";
                found.add(new RuleProblem(one.file(), one.line(), one.column(), what, hint, true));
            }
        }
        return found;
    }

    /** A check also runs where the store is out of reach, such as on a build server. */
    private static List<String> stored(Settings settings) {
        try {
            return NodeLookup.read(settings.store());
        } catch (StoreException unreadable) {
            return List.of();
        }
    }

    private static Set<String> configured(Settings settings) {
        Set<String> nodes = new TreeSet<>();
        settings.probes().forEach(probe -> nodes.add(probe.node()));
        for (ScrapeSettings job : settings.sources().scrape()) {
            if (job.labels().containsKey("node")) {
                nodes.add(job.labels().get("node"));
            } else {
                job.targets().forEach(target -> nodes.add(hostOf(target)));
                if (job.labels().containsKey("instance")) {
                    nodes.add(hostOf(job.labels().get("instance")));
                }
            }
        }
        return nodes;
    }

    /** The host of a target such as {@code web-1:9100} or {@code https://user@web-1/metrics}. */
    private static String hostOf(String target) {
        String authority = target.replaceFirst("^\\w++://", "").split("[/?]", 2)[0];
        return authority.substring(authority.lastIndexOf('@') + 1).replaceFirst(":\\d++$", "");
    }

    /** A name without its domain, its punctuation and its capitals. An address stays as it is. */
    private static String plain(String node) {
        return node.matches("[0-9.]+") || !new NodePattern(node).exact()
                ? node
                : node.toLowerCase(Locale.ROOT).replaceAll("\\..*|[-_]", "");
    }
}
