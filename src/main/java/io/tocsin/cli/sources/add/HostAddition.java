package io.tocsin.cli.sources.add;

import io.tocsin.cli.output.ShellWord;
import io.tocsin.cli.sources.add.Outcome.Result;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.metrics.Program;
import io.tocsin.collect.metrics.ProgramIndex;
import io.tocsin.collect.scrape.ExporterSearch;
import io.tocsin.collect.scrape.ListedTarget;
import io.tocsin.collect.scrape.SamplePage;
import io.tocsin.collect.scrape.ScrapeSettings;
import io.tocsin.config.Settings;
import io.tocsin.model.Loopback;
import io.tocsin.model.Reading;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Decides which of the exporters that were found on hosts become targets, and of which jobs. */
final class HostAddition {
    private static final List<String> JOBS = List.of("collect", "scrape");
    private static final String TARGETS = "targets";
    private static final String LABELS = "labels";

    /** A job with other keys, such as {@code tls} or {@code drop}, would not read an exporter as it was found. */
    private static final Set<String> PLAIN_KEYS = Set.of(TARGETS, LABELS, "every", "timeout");

    private final ConfigEdit edit;
    private final Settings settings;
    private final ProgramIndex programs;
    private final KnownTargets known;
    private final Map<String, String> labels;
    private final Supplier<Function<List<Reading>, List<String>>> rules;
    private final Map<String, Object> writtenJobs;
    private final Map<Job, Set<String>> added = new LinkedHashMap<>();

    /**
     * What the targets of a job have in common.
     *
     * @param program the id of the program, after which a new job is named
     */
    private record Job(String program, int port, Map<String, String> labels) {}

    /**
     * Adds nothing before {@link #insert}.
     *
     * @param labels of the new targets
     * @param rules give the types of the alerts that can be raised on some readings; they are null if they have errors
     */
    HostAddition(
            ConfigEdit edit,
            KnownTargets known,
            Map<String, String> labels,
            Supplier<Function<List<Reading>, List<String>>> rules) {
        this.edit = edit;
        this.settings = edit.loaded().settings();
        this.programs = new ProgramIndex(settings.sources().exporters().programs());
        this.known = known;
        this.labels = labels;
        this.rules = rules;
        this.writtenJobs = edit.entries("collect", "scrape");
    }

    /** Takes what a host has answered. A page that no mapping knows becomes a target only if the user has named its port. */
    Outcome add(Address.Host host, ExporterSearch.Result found) {
        List<ListedTarget> former = known.of(host.host());
        List<ListedTarget> asked = former.stream()
                .filter(one -> host.port() == 0 || one.port() == host.port())
                .toList();
        List<SamplePage> pages = found.pages().stream()
                .filter(page -> !page.programs().isEmpty() || host.port() != 0 || hasPort(former, page.port()))
                .toList();
        List<SamplePage> fresh =
                pages.stream().filter(page -> !hasPort(former, page.port())).toList();
        Map<String, String> ofMachine = labelsOfMachine(host, pages, former);
        fresh.forEach(page -> added.computeIfAbsent(job(host, page, ofMachine), any -> new LinkedHashSet<>())
                .add(page.target()));
        List<String> notes = new ArrayList<>(otherPorts(host, found, pages, former));
        if (pages.isEmpty() && asked.isEmpty()) {
            if (found.problem() == null || !found.problem().contains("resolve")) {
                notes.add("to watch only that a port is open, as of a printer or a switch: ./tocsin add " + host.host()
                        + " --port " + (host.port() == 0 ? "PORT" : host.port()));
            }
            return Outcome.failed(host, "not added: " + whyNothing(host, found), notes);
        }
        notes.addAll(unwatched(pages, former));
        pages.forEach(page -> page.down()
                .forEach(metric -> notes.add(names(List.of(page)) + " is down or refuses its exporter (" + metric
                        + " is 0), which will raise an alert")));
        if (!asked.isEmpty()) {
            notes.add("watched already: "
                    + asked.stream()
                            .map(one -> one.address() + " in job " + one.job())
                            .distinct()
                            .collect(Collectors.joining(", ")));
        }
        renaming(host, former, fresh).ifPresent(notes::add);
        Result result = fresh.isEmpty() ? Result.UNCHANGED : Result.ADDED;
        if (asked.stream().anyMatch(one -> !one.labels().entrySet().containsAll(labels.entrySet()))) {
            notes.add("what was watched already did not get " + Text.labels(labels) + "; run ./tocsin remove "
                    + host.shown() + " first, or edit the labels of its job");
            result = Result.FAILED;
        }
        return pages.isEmpty()
                ? new Outcome(host.shown(), result, "nothing new", null, notes)
                : new Outcome(host.shown(), result, names(pages), alerts(pages, notes), notes);
    }

    /** How to rename a machine that is watched under another name. The commands are offered only if they lose no setting. */
    private Optional<String> renaming(Address.Host host, List<ListedTarget> former, List<SamplePage> fresh) {
        List<String> nodes = former.stream().map(ListedTarget::node).distinct().toList();
        boolean isName = !KnownTargets.isThisHost(host.host()) && !host.host().matches("[\\d.]++|[^:]*+:.*");
        if (!isName
                || nodes.size() != 1
                || nodes.get(0).equalsIgnoreCase(host.host())
                || former.stream().anyMatch(one -> one.host().equalsIgnoreCase(host.host()))) {
            return Optional.empty();
        }
        String node = nodes.get(0);
        String start = "its name here is " + node + "; to rename it";
        List<ScrapeSettings> jobs = settings.sources().scrape().stream()
                .filter(job -> former.stream().anyMatch(one -> one.job().equals(job.job())))
                .toList();
        boolean repeatable =
                jobs.stream().map(ScrapeSettings::labels).distinct().count() == 1
                        && jobs.stream().allMatch(this::isAsAdded)
                        && fresh.isEmpty()
                        && former.stream().allMatch(one -> one.host().equals(node))
                        && settings.probes().stream()
                                .noneMatch(probe -> probe.node().equalsIgnoreCase(node));
        if (!repeatable) {
            return Optional.of(start + ", replace that name in its jobs and probes in " + edit.file());
        }
        List<String> words = new ArrayList<>();
        former.forEach(one -> words.add(new Address.Host(host.host(), one.port()).shown()));
        new TreeMap<>(jobs.get(0).labels())
                .forEach((name, value) -> words.add("--label " + ShellWord.of(name + "=" + value)));
        // remove exits with 1 if a job remains, which must not keep the machine from being added again
        return Optional.of(
                start + ": ./tocsin remove " + ShellWord.of(node) + "; ./tocsin add " + String.join(" ", words));
    }

    /** Whether a job has nothing but hosts, ports and labels, of which none names a node. */
    private boolean isAsAdded(ScrapeSettings job) {
        return isPlain(job)
                && Set.of(TARGETS, LABELS)
                        .containsAll(
                                edit.entries("collect", "scrape", job.job()).keySet())
                && job.targets().stream().noneMatch(target -> target.contains("/"))
                && settings.sources().mapping().nodeOf(job.labels()) == null;
    }

    private Integer alerts(List<SamplePage> pages, List<String> notes) {
        Function<List<Reading>, List<String>> alertsOn = rules.get();
        if (alertsOn == null) {
            notes.add("its alerts are not counted, as the rules have errors; run ./tocsin check");
            return null;
        }
        Set<String> types = new HashSet<>();
        for (SamplePage page : pages) {
            List<String> ofPage = alertsOn.apply(page.readings());
            types.addAll(ofPage);
            if (ofPage.isEmpty() && !page.programs().isEmpty()) {
                notes.add("no rule reads the metrics of " + names(List.of(page))
                        + "; ./tocsin rules update brings the default rules");
            }
        }
        return types.size();
    }

    private static String names(List<SamplePage> pages) {
        Set<String> names = new LinkedHashSet<>();
        // the machine comes before its services, although the port of node_exporter is not the lowest
        for (SamplePage page : pages.stream()
                .sorted(Comparator.comparing(page -> !page.isOfMachine()))
                .toList()) {
            page.programs().forEach(program -> names.add(program.name()));
            if (page.programs().isEmpty()) {
                names.add("the exporter at port " + page.port());
            }
        }
        return String.join(", ", names);
    }

    private static String whyNothing(Address.Host host, ExporterSearch.Result found) {
        if (found.problem() != null) {
            return found.problem();
        }
        return host.port() != 0
                ? "no exporter answers at this port"
                : "no exporter answers at the usual ports; on Debian, run there: sudo apt install prometheus-node-exporter";
    }

    /** A configured port is left out, as it may need TLS or a password. */
    private static List<String> otherPorts(
            Address.Host host, ExporterSearch.Result found, List<SamplePage> taken, List<ListedTarget> former) {
        Map<Integer, String> notes = new TreeMap<>();
        found.others()
                .forEach((port, what) -> notes.put(
                        port,
                        "port " + port + (host.port() == 0 ? " is left out, as no exporter answers there: " : ": ")
                                + what));
        found.pages().stream()
                .filter(page -> !taken.contains(page))
                .forEach(page -> notes.put(
                        page.port(),
                        "port " + page.port() + " has metrics of an unknown program; to scrape them: ./tocsin add "
                                + new Address.Host(host.host(), page.port()).shown()));
        notes.keySet().removeIf(port -> hasPort(former, port));
        return List.copyOf(notes.values());
    }

    private List<String> unwatched(List<SamplePage> pages, List<ListedTarget> former) {
        Set<Program> watched = new HashSet<>();
        pages.forEach(page -> watched.addAll(page.programs()));
        former.stream()
                .filter(one -> pages.stream().noneMatch(page -> page.port() == one.port()))
                .forEach(one -> watched.addAll(programs.atPort(one.port())));
        return pages.stream()
                .flatMap(page -> page.running().stream())
                .filter(one -> !watched.contains(one.program()))
                .map(one -> one.program().name() + " runs here, and nothing watches it: "
                        + (one.hasExporter()
                                ? "its exporter runs too, so check its port, the address it listens on and the firewall"
                                : one.program().advice()))
                .distinct()
                .toList();
    }

    private static boolean hasPort(List<ListedTarget> targets, int port) {
        return targets.stream().anyMatch(one -> one.port() == port);
    }

    /**
     * The labels that put new targets on the node which the machine is already. If somebody has typed {@code 10.0.0.5:9100}, the
     * database that {@code add db-1} finds would otherwise be on a second node, and the death of the machine would page twice.
     */
    private Map<String, String> labelsOfMachine(Address.Host host, List<SamplePage> pages, List<ListedTarget> former) {
        ListedTarget machine = former.stream()
                // the labels of a discovered target are not known here, and so neither is its node
                .filter(one -> !one.labels().isEmpty())
                .filter(one -> pages.stream().anyMatch(page -> page.isOfMachine() && page.port() == one.port()))
                .findFirst()
                .orElse(null);
        if (machine == null || KnownTargets.isThisHost(host.host())) {
            return Map.of();
        }
        MappingSettings mapping = settings.sources().mapping();
        Map<String, String> same = new TreeMap<>(machine.labels());
        same.keySet().retainAll(mapping.cluster());
        if (!machine.node().equals(mapping.nodeOf(Map.of("instance", host.shown())))) {
            mapping.node().stream().findFirst().ifPresent(label -> same.put(label, machine.node()));
        }
        return same;
    }

    /** All loopback addresses are the node of this host by default, so {@code 127.0.0.2} and {@code 127.0.0.3} would hide each other. */
    private Job job(Address.Host host, SamplePage page, Map<String, String> ofMachine) {
        Map<String, String> all = new TreeMap<>(labels);
        ofMachine.forEach(all::putIfAbsent);
        if (Loopback.isOrSubdomain(host.host()) && !KnownTargets.isThisHost(host.host())) {
            settings.sources().mapping().node().stream()
                    .findFirst()
                    .ifPresent(label -> all.putIfAbsent(label, host.host()));
        }
        String program = page.programs().stream()
                .min(Comparator.comparing(one -> !one.usesPort(page.port())))
                .map(one -> Objects.requireNonNullElse(one.replaces(), one.id()))
                .orElse("exporter");
        return new Job(program, page.port(), all);
    }

    /** Puts the new targets into the file, each into a job that fits it or else into a new one. */
    void insert() {
        Map<String, List<String>> targets = new LinkedHashMap<>();
        Map<List<Object>, String> created = new LinkedHashMap<>();
        Map<String, Object> newJobs = new LinkedHashMap<>();
        added.forEach((job, some) -> {
            String name = existing(job);
            if (name == null) {
                name = created.computeIfAbsent(List.of(job.program, job.labels), any -> newName(job, newJobs.keySet()));
                Map<String, Object> keys = new LinkedHashMap<>();
                keys.put(TARGETS, targets.computeIfAbsent(name, any -> new ArrayList<>()));
                if (!job.labels.isEmpty()) {
                    keys.put(LABELS, new YamlEdit.Inline(job.labels));
                }
                newJobs.put(name, keys);
            }
            targets.computeIfAbsent(name, any -> new ArrayList<>()).addAll(some);
        });
        targets.forEach((name, some) -> {
            if (!newJobs.containsKey(name)) {
                edit.append(List.of("collect", "scrape", name, TARGETS), some);
            }
        });
        if (!newJobs.isEmpty()) {
            edit.put(JOBS, newJobs);
        }
    }

    /** The name of a job in the file that has the same labels, and the name or the port of the program; null if there is none. */
    private String existing(Job job) {
        return settings.sources().scrape().stream()
                .filter(one -> one.labels().equals(job.labels) && isPlain(one))
                .filter(one -> one.job().equals(baseName(job))
                        || one.targets().stream()
                                .allMatch(target -> ListedTarget.parse(one.job(), target, one.scheme())
                                                        .port()
                                                == job.port
                                        && !target.contains("?")))
                .map(ScrapeSettings::job)
                .findFirst()
                .orElse(null);
    }

    /** A variable may override the targets of the file, and a new one would then not be in force. */
    private boolean isPlain(ScrapeSettings job) {
        return writtenJobs.get(job.job()) instanceof Map<?, ?> keys
                && PLAIN_KEYS.containsAll(keys.keySet())
                && !job.targets().isEmpty()
                && job.targets().equals(keys.get(TARGETS));
    }

    private String newName(Job job, Set<String> created) {
        return Names.free(
                baseName(job),
                name -> created.contains(name)
                        || settings.sources().scrape().stream()
                                .anyMatch(one -> one.job().equals(name)));
    }

    /** {@code node}, or {@code node-db} with the label {@code team=db}. */
    private static String baseName(Job job) {
        return Names.of(job.program + "-" + String.join("-", job.labels.values()));
    }
}
