package io.tocsin.cli.run.check;

import io.tocsin.api.runbook.Runbooks;
import io.tocsin.collect.metrics.DroppedMetrics;
import io.tocsin.collect.metrics.ExporterSettings;
import io.tocsin.config.LoadedConfig;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.routes.FallbackWarning;
import io.tocsin.evaluate.tables.ExternalReference;
import io.tocsin.evaluate.tables.ExternalReference.Kind;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Text;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.oncall.DefaultRoute;
import io.tocsin.oncall.Recipients;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.recipients.DerivedReceiverName;
import io.tocsin.recover.RecoverySettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the references in rules with the configuration: unknown receivers and recovery actions, receivers without a route, missing
 * runbooks, hours in another time zone. All problems are warnings.
 */
public final class ReferenceCheck {
    private static final Pattern PLACE = Pattern.compile("(.*):(\\d+):(\\d+)");

    private final List<ExternalReference> references;
    private final LoadedConfig loaded;
    private final Path configFile;
    private final DroppedMetrics dropped;

    /** The settings that name another time zone than {@code rules.zone}. */
    private final List<LoadedConfig.Value> otherZones;

    /** Compares what the rules name with a configuration; {@code loaded} is null if none was loaded. */
    public ReferenceCheck(List<ExternalReference> references, LoadedConfig loaded, Path configFile) {
        this.references = references;
        this.loaded = loaded;
        this.configFile = configFile;
        this.dropped = new DroppedMetrics(
                loaded == null
                        ? ExporterSettings.NONE
                        : loaded.settings().sources().exporters());
        this.otherZones = loaded == null ? List.of() : otherZones(loaded);
    }

    private static List<LoadedConfig.Value> otherZones(LoadedConfig loaded) {
        ZoneRules ofRules = loaded.settings().rules().zone().getRules();
        return loaded.values().stream()
                .filter(value -> value.key().equals("time_zone") || value.key().equals("oncall.zone"))
                .filter(value -> !value.from().equals("default"))
                .filter(value -> !ZoneId.of(value.shown()).getRules().equals(ofRules))
                .toList();
    }

    private RuleProblem otherZone(ExternalReference reference, String more) {
        String zone = loaded.settings().rules().zone().getId().replaceFirst("^Z$", "UTC");
        String others = otherZones.stream()
                .map(value -> value.key() + " is " + value.shown())
                .collect(Collectors.joining(" and "));
        return warning(
                reference,
                "hours are read in " + zone + " (rules.zone), but " + others + more,
                "set rules.zone: " + otherZones.get(0).shown() + " if that is meant"
                        + (reference.file().endsWith(".drl") ? "" : ", or name the zone in the column zone"));
    }

    /**
     * The broken references, each at the first place that has it; a receiver at each row that names it. The unedited
     * default routes may name receivers that do not exist. So may the unedited default escalation, until there are people or rotas;
     * its manager is always optional, as a small team has none.
     */
    public List<RuleProblem> found(Path folder) {
        Map<String, List<ExternalReference>> missing = new LinkedHashMap<>();
        Set<String> receivers = loaded == null ? Set.of() : receivers(loaded);
        Map<String, Boolean> runbooks = new HashMap<>();
        Predicate<String> sections = Runbooks.beside(folder).sections();
        Set<String> optional = DefaultRoutes.uneditedIn(folder);
        Set<String> defaultEscalations = DefaultRoutes.uneditedEscalationsIn(folder);
        for (ExternalReference reference : references) {
            if (reference.kind() == Kind.NODE || reference.kind() == Kind.OPTIONAL_ROUTE) {
                continue;
            }
            if (reference.kind() == Kind.HOUR) {
                if (!otherZones.isEmpty()) {
                    missing.computeIfAbsent(Kind.HOUR + reference.file(), any -> new ArrayList<>())
                            .add(reference);
                }
                continue;
            }
            if (reference.kind() == Kind.HOLIDAY) {
                if (loaded != null && loaded.settings().onCall().holidays().isEmpty()) {
                    missing.put(reference.toString(), List.of(reference));
                }
                continue;
            }
            if (reference.kind() == Kind.CATCH_ALL) {
                if (loaded != null && !onlyOnDefaultRoutes().isEmpty()) {
                    missing.put(Kind.CATCH_ALL.name(), List.of(reference));
                }
                continue;
            }
            if (reference.kind() == Kind.METRIC) {
                if (dropped.entryFor(reference.name()).isPresent()) {
                    missing.computeIfAbsent(reference.file() + " " + reference.name(), any -> new ArrayList<>())
                            .add(reference);
                }
                continue;
            }
            boolean there = reference.kind() == Kind.RUNBOOK
                    ? runbooks.computeIfAbsent(reference.name(), name -> exists(folder, name, sections))
                    : loaded == null
                            || reference.name().isEmpty()
                            || (reference.kind() == Kind.RECOVERY
                                    ? actions().contains(reference.name())
                                    : recipients(loaded).knows(reference.name()));
            if (!there
                    && !DefaultRoutes.names(reference, optional)
                    && !(DefaultRoutes.names(reference, DefaultRoute.NAMES)
                            && recipients(loaded).covers(reference.name()))
                    && !(reference.kind() == Kind.ESCALATION
                            && defaultEscalations.contains(reference.file())
                            && (!hasPeopleOrRotas() || reference.name().equals("manager")))
                    && !accompaniesItsRota(reference)
                    && (reference.kind() != Kind.FALLBACK || rulesEscalateTo(reference.name()))) {
                boolean ofRow = reference.kind() == Kind.ROW || reference.kind() == Kind.FALLBACK;
                String row = ofRow ? " " + reference.file() + ":" + reference.line() : "";
                missing.computeIfAbsent(reference.kind() + reference.name() + row, any -> new ArrayList<>())
                        .add(reference);
            }
        }
        return missing.values().stream().map(places -> found(places, receivers)).toList();
    }

    /** The receivers that only their key {@code alerts} leads to, as no row or rule names them. */
    private Set<String> onlyOnDefaultRoutes() {
        List<String> named = references.stream()
                .filter(one -> Set.of(Kind.ROW, Kind.ROUTE, Kind.ESCALATION).contains(one.kind()))
                .filter(one -> !DefaultRoutes.names(one, DefaultRoute.NAMES))
                .map(ExternalReference::name)
                .toList();
        Set<String> receivers =
                new TreeSet<>(loaded.settings().onCall().defaultRoutes().keySet());
        receivers.removeAll(recipients(loaded).possibleReceivers(null, named));
        return receivers;
    }

    private boolean hasPeopleOrRotas() {
        return loaded != null
                && !(loaded.settings().onCall().people().isEmpty()
                        && loaded.settings().onCall().rotas().isEmpty());
    }

    /** Whether it names the next person of a rota that rules escalate to as well. Without such a person, the name is left out. */
    private boolean accompaniesItsRota(ExternalReference reference) {
        String name = reference.name();
        return reference.kind() == Kind.ESCALATION
                && name.endsWith(Recipients.NEXT)
                && rulesEscalateTo(name.substring(0, name.length() - Recipients.NEXT.length()));
    }

    /** Whether a rule escalates to a name; the shipped ones may have been edited or deleted. */
    private boolean rulesEscalateTo(String name) {
        return references.stream()
                .anyMatch(one -> one.kind() == Kind.ESCALATION
                        && one.name().equals(name)
                        && one.file().endsWith(".drl"));
    }

    private RuleProblem found(List<ExternalReference> places, Set<String> receivers) {
        ExternalReference reference = places.get(0);
        String more = places.size() == 1 ? "" : " (and in " + (places.size() - 1) + " more)";
        String config = configFile == null ? "config" : configFile.toString();
        String addReceiver =
                "add receivers." + reference.name() + " to " + config + "; configured: " + String.join(", ", receivers);
        return switch (reference.kind()) {
            case ROUTE ->
                warning(
                        reference,
                        "receiver \"" + reference.name() + "\" is not configured, so it gets no notifications" + more,
                        addReceiver);
            case ROW ->
                warning(
                        reference,
                        "\"" + reference.name() + "\" is not a receiver, rota or person, so it gets no notifications;"
                                + " a critical alert that reaches no one else follows the shipped routing",
                        recipients(loaded)
                                .inOtherCase(reference.name())
                                .or(() -> DidYouMean.of(reference.name(), receivers))
                                .map(meant -> "did you mean " + meant + "?")
                                .orElse("add receivers." + reference.name() + " to " + config));
            case ESCALATION ->
                warning(
                        reference,
                        "\"" + reference.name()
                                + "\" is not a rota, person or receiver, so this level is shown but notifies no one"
                                + more,
                        recipients(loaded)
                                .inOtherCase(reference.name())
                                .map(meant -> "did you mean " + meant + "?")
                                .orElse("add oncall.rotas." + reference.name() + " or oncall.people." + reference.name()
                                        + " to "
                                        + config + ", see ./tocsin help alerts#on-call-and-escalation; receivers: "
                                        + String.join(", ", receivers)));
            case METRIC ->
                warning(
                        reference,
                        "a mapping drops the metric " + reference.name() + ", so no exporter delivers it" + more,
                        "remove or narrow the entry "
                                + dropped.entryFor(reference.name()).orElseThrow() + " under drop in "
                                + (configFile == null ? "config/exporters" : configFile.resolveSibling("exporters")));
            case CATCH_ALL ->
                warning(
                        reference,
                        "this row matches every critical alert, so none goes to "
                                + String.join(" or ", onlyOnDefaultRoutes()),
                        "a receiver's key alerts applies only where no row matches, so name the receiver in this row");
            case OPTIONAL_ROUTE -> throw new IllegalStateException("an optional name is never missing");
            case NODE -> throw new IllegalStateException("NodeCheck reports nodes");
            case HOLIDAY ->
                warning(
                        reference,
                        "the row names holiday, but no date is one",
                        "list the dates in holidays, in " + config);
            case HOUR -> otherZone(reference, more);
            case FALLBACK -> warning(reference, FallbackWarning.WHAT, FallbackWarning.HINT);
            case RECOVERY ->
                warning(
                        reference,
                        "recovery action \"" + reference.name() + "\" is not configured, so it is never tried" + more,
                        "add recovery." + reference.name() + " to " + config
                                + (actions().isEmpty() ? "" : "; configured: " + String.join(", ", actions())));
            case RUNBOOK ->
                warning(
                        reference,
                        "runbook " + reference.name() + " does not exist" + more,
                        (Runbooks.sectionOf(reference.name()).isPresent()
                                        ? "write a section with that heading"
                                        : "create the file")
                                + ", or change the reference");
        };
    }

    private static RuleProblem warning(ExternalReference at, String what, String hint) {
        return new RuleProblem(at.file(), at.line(), at.column(), what, hint, true);
    }

    private static boolean exists(Path folder, String runbook, Predicate<String> sections) {
        if (runbook.contains("://") || Runbooks.isShipped(runbook)) {
            return true;
        }
        if (Runbooks.sectionOf(runbook).isPresent()) {
            return sections.test(runbook);
        }
        Path project = folder.toAbsolutePath().normalize().getParent();
        return Files.exists(Path.of(runbook)) || project != null && Files.exists(project.resolve(runbook));
    }

    /** Receivers without a route; empty if a rule takes its receiver from a fact. */
    public static List<RuleProblem> unroutedReceivers(List<ExternalReference> references, LoadedConfig loaded) {
        boolean dynamic = references.stream()
                .anyMatch(reference ->
                        reference.kind() == Kind.ROUTE && reference.name().isEmpty());
        boolean anyRoute = references.stream()
                .anyMatch(reference -> reference.kind() == Kind.ROUTE || reference.kind() == Kind.ROW);
        if (loaded == null || dynamic || !anyRoute) {
            return List.of();
        }
        Set<String> names = new TreeSet<>(receivers(loaded));
        Recipients recipients = recipients(loaded);
        List<String> named = references.stream()
                .filter(reference -> reference.kind() != Kind.METRIC && reference.kind() != Kind.NODE)
                .flatMap(reference -> reference.kind() == Kind.OPTIONAL_ROUTE
                        ? recipients.ofDefaultRule(reference.name()).stream()
                        : Stream.of(reference.name()))
                .toList();
        names.removeIf(name ->
                ContactMethodKind.isWay(name) || DerivedReceiverName.of(name).isPresent());
        names.removeAll(recipients.possibleReceivers(null, named));
        Set<String> routed = new TreeSet<>(named);
        routed.addAll(receivers(loaded));
        routed.removeIf(ContactMethodKind::isWay);
        List<RuleProblem> typos = loaded.settings().onCall().routedLike().entrySet().stream()
                .filter(like -> names.remove(like.getKey()) && !routed.contains(like.getValue()))
                .map(like -> typo(loaded, like.getKey(), like.getValue(), routed))
                .toList();
        return Stream.concat(
                        typos.stream(),
                        names.stream()
                                .map(name -> warning(
                                        loaded,
                                        "receivers." + name + ".",
                                        "no rule routes to receiver " + name + ", so it gets no notifications",
                                        unroutedHint(loaded.settings()
                                                .onCall()
                                                .defaultRoutes()
                                                .get(name)))))
                .toList();
    }

    /** @param route what the key {@code alerts} of the receiver asks for; null if it has none */
    private static String unroutedHint(DefaultRoute route) {
        return (route == null
                        ? "give it alerts: critical or alerts: critical_and_warnings"
                        : "its key alerts needs the default rules in " + DefaultRoute.ALERTS_FILE + "; restore them")
                + ", or name the receiver in a routing table";
    }

    /** A receiver is routed like a name that no rule uses, so it is never notified. */
    private static RuleProblem typo(LoadedConfig loaded, String receiver, String name, Set<String> routed) {
        RuleProblem at = warning(loaded, "receivers." + receiver + ".routed_like", "", "");
        String meant = DidYouMean.question(Text.nearest(name, routed, 2));
        return new RuleProblem(
                at.file(),
                at.line(),
                at.column(),
                "receivers." + receiver + ".routed_like: no rule routes to " + Text.clean(Text.cut(name, 60)) + meant,
                "rules route to: " + String.join(", ", routed),
                false);
    }

    /** A warning at the first key with this beginning. */
    static RuleProblem warning(LoadedConfig loaded, String keys, String what, String hint) {
        return place(
                loaded.values().stream()
                        .filter(value -> value.key().startsWith(keys))
                        .map(LoadedConfig.Value::from)
                        .filter(from -> PLACE.matcher(from).matches())
                        .findFirst()
                        .orElse("config"),
                what,
                hint);
    }

    private static RuleProblem place(String from, String what, String hint) {
        Matcher place = PLACE.matcher(from);
        return place.matches()
                ? new RuleProblem(
                        place.group(1),
                        Integer.parseInt(place.group(2)),
                        Integer.parseInt(place.group(3)),
                        what,
                        hint,
                        true)
                : new RuleProblem(from, 0, 0, what, hint, true);
    }

    private Set<String> actions() {
        return loaded.settings().recovery().stream()
                .map(RecoverySettings::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The receivers, people and rotas of a configuration, without overrides. */
    public static Recipients recipients(LoadedConfig loaded) {
        return new Recipients(receivers(loaded), loaded.settings().onCall(), List.of());
    }

    private static Set<String> receivers(LoadedConfig loaded) {
        return loaded.settings().receivers().stream()
                .map(ReceiverSettings::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
