package io.tocsin.night;

import static io.tocsin.night.Span.MINUTE;

import io.tocsin.night.Transcript.History;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.NotificationState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What docs/alerts.md and the pages behind it say about the alerts of a night: their labels, routes, silences and possible causes, and
 * who is on call. It takes from the product only which alerts fired and how severe they were, never their labels or relations.
 */
final class Manual {
    /** The person after the one on call. */
    static final String NEXT = "oncall/next";

    private static final String OF_NEXT = "/next";

    /** The alert about servers that die together, and how many it takes. */
    static final String OUTAGE = "nodes_down";

    static final int FEWEST_OF_AN_OUTAGE = 5;

    private static final List<Row.Step> CRITICAL_STEPS = List.of(
            new Row.Step(List.of("oncall"), 5 * MINUTE, 0),
            new Row.Step(List.of("oncall", NEXT, "manager"), 15 * MINUTE, 15 * MINUTE));
    private static final List<Row.Step> WARNING_STEPS = List.of(new Row.Step(List.of("oncall"), 15 * MINUTE, 0));
    private static final List<Row.Step> QUORUM_STEPS = List.of(
            new Row.Step(List.of("oncall", "manager"), 0, 5 * MINUTE),
            new Row.Step(List.of(NEXT), 5 * MINUTE, 5 * MINUTE));

    /** An alert about several nodes learns that one of them has gone or is back within this time. */
    private static final int LAG = 2 * MINUTE;

    final Night night;
    final Transcript transcript;
    final List<Event.Firing> firings;
    final Episodes episodes;
    final Readings readings;
    final Shown shown = new Shown(this);
    final Acknowledgements responses = new Acknowledgements(this);
    final Deliveries deliveries = new Deliveries(this);
    final DaysOffManual daysOff;
    private final Map<String, List<String>> rotas;
    private final List<Event.Silence> silences;
    private final List<Event.Takeover> takeovers;
    private final Set<String> ofPrometheus = new HashSet<>();

    /** The seconds at which anything changes. */
    private final TreeSet<Integer> changes = new TreeSet<>();

    /** Those at which the routes or the silences of an alert may change, if its severity stays. */
    private final TreeSet<Integer> routingChanges;

    private final Map<List<Object>, List<Map<String, String>>> nodeLabels = new HashMap<>();
    private final Map<History, Map<Integer, Set<List<String>>>> nodeSets = new HashMap<>();
    private final Map<History, Set<History>> consequences = new HashMap<>();
    private final Map<History, List<History>> causes = new HashMap<>();
    private final Map<History, List<String>> outageScopes = new HashMap<>();
    private final Map<History, Map<Integer, Standing>> standings = new HashMap<>();
    private final Map<History, Set<String>> linkedNodes = new HashMap<>();
    private final boolean hasChains;
    private List<Transcript.Message> planned;

    /**
     * A row that applies, or the shipped routing.
     *
     * @param hours null for all
     * @param shippedSteps whether the steps are the shipped ones, of which the receivers hear too
     */
    record Route(
            Span hours, List<String> receivers, List<Row.Step> steps, boolean shippedSteps, int groupWait, int delay) {
        List<String> names() {
            List<String> names = new ArrayList<>(receivers);
            steps.forEach(step -> names.addAll(step.to()));
            return names;
        }
    }

    /**
     * How an alert stands at a time. The manual leaves open which nodes an alert about several of them has at each second, so
     * for these the sure answer can differ from the possible one.
     */
    record Standing(Set<Route> routes, Set<Route> possibleRoutes, boolean silenced, boolean possiblySilenced) {}

    Manual(Night night, Transcript transcript) {
        this.night = night;
        this.transcript = transcript;
        this.firings = night.firings();
        this.episodes = new Episodes(transcript);
        this.readings = new Readings(this);
        this.daysOff = new DaysOffManual(night);
        this.rotas = daysOff.rotas();
        this.silences = night.all(Event.Silence.class);
        this.takeovers = night.all(Event.Takeover.class);
        this.hasChains = !night.all(Event.LayerFault.class).isEmpty()
                || !night.all(Event.DependsOn.class).isEmpty();
        night.installation().windows().stream()
                .filter(daysOff::applies)
                .forEach(one -> silences.add(new Event.Silence(one.span(), one.matchers())));
        transcript.pressedSilences.forEach(pressed -> silences.add(pressed.silence()));
        firings.forEach(firing -> ofPrometheus.add(firing.name()));
        firings.forEach(firing -> add(firing.span()));
        night.events().forEach(event -> add(event.span()));
        silences.forEach(silence -> add(silence.span()));
        night.installation().rows().forEach(this::addHours);
        night.all(Event.Edit.class).forEach(edit -> edit.rows().forEach(this::addHours));
        routingChanges = new TreeSet<>(changes);
        routingChanges.add(0);
        transcript.acknowledgements.forEach(ack -> add(ack.span()));
        transcript.alerts.values().forEach(alert -> alert.revisions.forEach(one -> changes.add(one.at())));
        transcript.messages.forEach(message -> changes.add(message.at()));
        add(new Span(0, night.end()));
    }

    private void addHours(Row row) {
        if (row.hours() != null) {
            add(row.hours().latestBy(0));
            add(row.hours());
        }
    }

    private void add(Span span) {
        changes.add(span.from());
        changes.add(span.until());
    }

    /** The first of some seconds, and the later ones at which anything changes. Nothing changes between them. */
    NavigableSet<Integer> moments(int first, int last) {
        TreeSet<Integer> moments = new TreeSet<>(changes.subSet(first, true, Math.max(first, last), true));
        moments.add(first);
        return moments;
    }

    /** The moments, and enough seconds between them to see a hold or a wait end. The last is no later than the end of the night. */
    NavigableSet<Integer> closeMoments(int first, int last) {
        int end = Math.min(last, night.end());
        NavigableSet<Integer> moments = moments(first, end);
        for (int at = first; at < end; at += Scrapes.INTERVAL) {
            moments.add(at);
        }
        return moments;
    }

    Standing standing(History alert, int at) {
        return standings
                .computeIfAbsent(alert, any -> new HashMap<>())
                .computeIfAbsent(
                        Math.max(routingChanges.floor(Math.max(0, at)), alert.severitySince(at)),
                        moment -> isAboutSeveralNodes(alert) ? ofSeveral(alert, moment) : ofOne(alert, moment));
    }

    /** Each way in which an alert stands between two times. */
    Stream<Standing> standings(History alert, int first, int last) {
        return Stream.of(
                        Stream.of(first),
                        routingChanges.subSet(first, false, Math.max(first, last), true).stream(),
                        alert.revisions.stream().map(History.Revision::at).filter(at -> first < at && at <= last))
                .flatMap(some -> some)
                .map(at -> standing(alert, at));
    }

    private Standing ofOne(History alert, int at) {
        List<Map<String, String>> labelSets = labelSets(alert, at);
        Set<Route> routes = routes(alert, labelSets, at);
        boolean silenced = areSilenced(labelSets, at);
        return new Standing(routes, routes, silenced, silenced);
    }

    private Standing ofSeveral(History alert, int at) {
        Set<Route> sure = null;
        Set<Route> possible = new LinkedHashSet<>();
        boolean silenced = !alert.type().equals("quorum_lost");
        boolean possiblySilenced = false;
        for (List<String> nodes : possibleNodes(alert, at)) {
            List<Map<String, String>> labelSets = named(alert, commonLabels(nodes, at), at);
            Set<Route> routes = routes(alert, labelSets, at);
            possible.addAll(routes);
            if (alert.type().equals(OUTAGE) && haveRows(nodes, alert, at)) {
                // it may be left to the teams of its servers
                routes.clear();
            }
            routes.retainAll(sure == null ? routes : sure);
            sure = routes;
            boolean announced = nodes.stream().allMatch(node -> isSilenced(node, at));
            silenced &= announced;
            possiblySilenced |= announced && !alert.type().equals("quorum_lost") || areSilenced(labelSets, at);
        }
        return new Standing(sure == null ? Set.of() : sure, possible, sure != null && silenced, possiblySilenced);
    }

    /** Whether the loss of each of some servers of an outage has a row. */
    private boolean haveRows(List<String> nodes, History outage, int at) {
        String type = outage.isCritical(at) ? "node_failure" : "node_silent";
        return nodes.stream()
                .flatMap(node -> named(type, node, outage.at(at).severity().wire(), labelsOf(node, at)).stream())
                .noneMatch(labels -> rows(labels, at).isEmpty());
    }

    /** The sets of nodes that an alert about several of them may have had so far. */
    private Set<List<String>> possibleNodes(History alert, int at) {
        Set<List<String>> sets = new LinkedHashSet<>();
        int first = routingChanges.floor(Math.max(0, alert.firedAt - LAG));
        for (int moment : routingChanges.subSet(first, true, Math.max(first, at), true)) {
            sets.addAll(nodeSets.computeIfAbsent(alert, any -> new HashMap<>())
                    .computeIfAbsent(moment, any -> nodeSets(alert, moment)));
        }
        return sets;
    }

    private Set<List<String>> nodeSets(History alert, int at) {
        if (alert.type().equals("quorum_lost")) {
            return Set.of(scope(alert));
        }
        Set<List<String>> sets = new LinkedHashSet<>();
        List<String> gone =
                scope(alert).stream().filter(node -> night.isDead(node, at)).toList();
        sets.add(gone);
        if (!alert.type().equals("nodes_unreachable")) {
            gone = scope(alert).stream()
                    .filter(node -> !night.reports(node, at))
                    .toList();
            sets.add(gone);
        }
        if (alert.type().equals("nodes_silent")) {
            sets.add(gone.stream().filter(node -> !isSilenced(node, at)).toList());
        } else if (alert.type().equals(OUTAGE)) {
            addPartsOfOutage(gone, at, sets);
        }
        sets.remove(List.of());
        return sets;
    }

    /** An outage leaves out the servers that do not count, so any that have the same labels may be all that it has. */
    private void addPartsOfOutage(List<String> gone, int at, Set<List<String>> sets) {
        for (String label : List.of("team", "env", "switch")) {
            Map<String, Set<String>> alike = new TreeMap<>();
            for (String node : gone) {
                labelsOf(node, at)
                        .forEach(labels -> alike.computeIfAbsent(
                                        labels.getOrDefault(label, ""), any -> new LinkedHashSet<>())
                                .add(node));
            }
            alike.values().stream().filter(nodes -> nodes.size() > 2).forEach(nodes -> sets.add(List.copyOf(nodes)));
        }
        sets.add(gone.stream().filter(node -> lossMayNotify(node, at)).toList());
    }

    /** Whether the failure or the silence of a node would not be silenced, and has a route with a name. */
    boolean lossMayNotify(String node, int at) {
        boolean hasStep = StepRules.areIn(night)
                && !isSilenced(node, at)
                && labelsOf(node, at).stream()
                        .anyMatch(labels -> !StepRules.routes(labels).isEmpty());
        return hasStep
                || Stream.of(
                                named("node_failure", node, "critical", labelsOf(node, at)),
                                named("node_silent", node, "warning", labelsOf(node, at)))
                        .filter(sets -> !areSilenced(sets, at))
                        .flatMap(List::stream)
                        .map(labels -> rows(labels, at))
                        .anyMatch(rows -> daysOff.leaveToShippedSteps(rows)
                                || rows.stream()
                                        .anyMatch(row -> !row.receivers().isEmpty()
                                                || row.steps() != null
                                                        && !row.steps().isEmpty()));
    }

    /** The nodes that are lost while an outage is open, each within two minutes of four others. */
    private List<String> findOutageScope(History alert) {
        Map<Span, List<String>> losses = new HashMap<>();
        for (Event event : night.events()) {
            List<String> lost = event instanceof Event.Outage outage
                    ? outage.nodes()
                    : event instanceof Event.LostExporter one ? List.of(one.node()) : List.of();
            if (event.span().from() < alert.endedAt && event.span().until() >= alert.firedAt) {
                losses.computeIfAbsent(event.span(), any -> new ArrayList<>()).addAll(lost);
            }
        }
        Set<String> nodes = new TreeSet<>();
        losses.forEach((span, lost) -> {
            long near = losses.keySet().stream()
                    .filter(other -> Math.abs(other.from() - span.from()) <= LAG)
                    .mapToLong(other -> losses.get(other).size())
                    .sum();
            nodes.addAll(near >= FEWEST_OF_AN_OUTAGE ? lost : List.of());
        });
        return List.copyOf(nodes);
    }

    /** The nodes that an alert about several of them can be about. */
    List<String> scope(History alert) {
        if (alert.type().equals(OUTAGE)) {
            return outageScopes.computeIfAbsent(alert, this::findOutageScope);
        }
        String subject = alert.first.subject();
        return alert.type().equals("quorum_lost")
                ? night.installation().quorum()
                : night.installation().nodes().stream()
                        .filter(node -> !subject.startsWith("switch") || subject.endsWith(node.place()))
                        .map(Installation.Node::name)
                        .toList();
    }

    /** The labels that all nodes have, once for each team that all of them have. */
    private List<Map<String, String>> commonLabels(List<String> nodes, int at) {
        List<Map<String, String>> sets = new ArrayList<>();
        for (Map<String, String> first : labelsOf(nodes.get(0), at)) {
            Map<String, String> common = new HashMap<>(first);
            for (String node : nodes) {
                List<Map<String, String>> other = labelsOf(node, at);
                common.entrySet()
                        .removeIf(label ->
                                other.stream().noneMatch(set -> label.getValue().equals(set.get(label.getKey()))));
            }
            sets.add(common);
        }
        if (sets.stream().anyMatch(set -> set.containsKey("team"))) {
            sets.removeIf(set -> !set.containsKey("team"));
        }
        return sets;
    }

    /** The labels of a node, once for each source. A source that lacks a label does not remove it. */
    private List<Map<String, String>> labelsOf(String node, int at) {
        return nodeLabels.computeIfAbsent(List.of(node, at), any -> findLabels(node, at));
    }

    private List<Map<String, String>> findLabels(String node, int at) {
        List<Map<String, String>> targets = night.targets(node, at);
        List<Map<String, String>> sets = new ArrayList<>();
        for (Map<String, String> target : targets) {
            Map<String, String> labels = new HashMap<>(targets.get(0));
            labels.putAll(target);
            sets.add(labels);
        }
        return sets;
    }

    private List<Map<String, String>> labelSets(History alert, int at) {
        if (isOfPrometheus(alert)) {
            return named(alert, List.of(sentLabels(alert)), at);
        }
        List<Map<String, String>> sets = labelsOf(alert.node(), at);
        if (alert.type().startsWith("node_")) {
            return named(alert, sets, at);
        }
        if (alert.type().startsWith("health_check_")) {
            return named(alert, List.of(sets.get(alert.first.subject().endsWith("/app") ? 1 : 0)), at);
        }
        // an alert about a value on the exporter's page has the labels of its last reading
        int read = night.all(Event.DegradedRaid.class).stream()
                .filter(raid -> alert.type().equals("linux_raid_degraded")
                        && raid.node().equals(alert.node())
                        && raid.span().contains(at))
                .mapToInt(raid -> Math.min(at, raid.leavesAt()))
                .min()
                .orElse(at);
        while (read > 0 && !night.reports(alert.node(), read)) {
            read = routingChanges.floor(read) - 1;
        }
        return named(alert, labelsOf(alert.node(), read).subList(0, 1), at);
    }

    private Map<String, String> sentLabels(History alert) {
        return firings.stream()
                .filter(firing -> is(alert, firing))
                .findFirst()
                .orElseThrow()
                .labels();
    }

    /** Whether an alert is the one that Prometheus sent, whose labels are in its subject. */
    static boolean is(History alert, Event.Firing firing) {
        String subject = alert.first.subject();
        return alert.type().equals(firing.name())
                && firing.labels().entrySet().stream().allMatch(label -> subject.contains(label.toString()));
    }

    /** With the labels that matchers see of every alert. */
    private static List<Map<String, String>> named(History alert, List<Map<String, String>> sets, int at) {
        List<Map<String, String>> named =
                named(alert.type(), alert.node(), alert.at(at).severity().wire(), sets);
        // a silence that names the subject of several servers is a response, which covers only what was shown
        named.forEach(labels -> labels.put("subject", standsForServers(alert) ? "" : alert.first.subject()));
        return named;
    }

    private static List<Map<String, String>> named(
            String type, String node, String severity, List<Map<String, String>> sets) {
        List<Map<String, String>> named = new ArrayList<>();
        for (Map<String, String> set : sets) {
            Map<String, String> labels = new HashMap<>(set);
            labels.putAll(Map.of("alertname", type, "node", node == null ? "" : node, "severity", severity));
            labels.put("subject", labels.get("node"));
            named.add(labels);
        }
        return named;
    }

    /** A node counts as silenced if a silence would match its own {@code node_failure}. */
    boolean isSilenced(String node, int at) {
        return areSilenced(named("node_failure", node, "critical", labelsOf(node, at)), at);
    }

    /** Whether all silences in force are on other teams than one of an alert's own, from which they then hide nothing. */
    boolean onlyOtherTeamsAreSilenced(History alert, int at) {
        return labelSets(alert, at).stream()
                .anyMatch(labels -> silences.stream()
                        .filter(silence -> silence.span().contains(at))
                        .allMatch(silence -> silence.matchers().stream()
                                .anyMatch(one -> one.label().equals("team") && !Match.all(List.of(one), labels))));
    }

    private boolean areSilenced(List<Map<String, String>> labelSets, int at) {
        return labelSets.stream()
                .allMatch(labels -> silences.stream()
                        .anyMatch(silence -> silence.span().contains(at) && Match.all(silence.matchers(), labels)));
    }

    /** An alert is routed for each of its sets of labels. */
    private Set<Route> routes(History alert, List<Map<String, String>> labelSets, int at) {
        boolean critical = alert.isCritical(at);
        List<Row.Step> shipped =
                alert.type().equals("quorum_lost") ? QUORUM_STEPS : critical ? CRITICAL_STEPS : WARNING_STEPS;
        Set<Route> routes = new LinkedHashSet<>();
        for (Map<String, String> labels : labelSets) {
            List<Row> rows = rows(labels, at);
            boolean asShipped = daysOff.leaveToShippedSteps(rows);
            for (Row row : rows) {
                List<Row.Step> steps =
                        asShipped ? widened(shipped, row) : row.steps() == null ? List.of() : row.steps();
                Span hours = row.hours() == null ? null : row.hours().latestBy(at);
                routes.add(new Route(hours, row.receivers(), steps, asShipped, row.groupWait(), row.delay()));
            }
            if (critical && StepRules.areIn(night)) {
                routes.addAll(StepRules.routes(labels));
            }
            if (rows.isEmpty()) {
                List<String> paged = night.all(Event.RotaWaits.class).isEmpty()
                        ? List.of("slack", "pagerduty", "oncall")
                        : List.of("slack", "pagerduty");
                List<String> receivers = critical ? paged : List.of("slack");
                routes.add(new Route(null, receivers, shipped, true, Row.DEFAULT_GROUP_WAIT, 0));
            }
        }
        return routes;
    }

    /** Where the default steps call the next person of {@code oncall}, they also call that of each rota in the row. */
    private List<Row.Step> widened(List<Row.Step> shipped, Row row) {
        List<String> next = row.receivers().stream()
                .filter(rotas::containsKey)
                .map(rota -> rota + OF_NEXT)
                .toList();
        return shipped.stream()
                .map(step -> step.to().contains(NEXT)
                        ? new Row.Step(
                                Stream.concat(step.to().stream(), next.stream())
                                        .distinct()
                                        .toList(),
                                step.after(),
                                step.every())
                        : step)
                .toList();
    }

    /** The rota whose next person a name is; null for any other name. */
    static String rotaOfNext(String name) {
        return name.endsWith(OF_NEXT) ? name.substring(0, name.length() - OF_NEXT.length()) : null;
    }

    /** The first row that matches within its hours, and the next if that one continues. */
    private List<Row> rows(Map<String, String> labels, int at) {
        List<Row> rows = new ArrayList<>();
        for (Row row : night.table(at)) {
            if (Match.all(row.labels(), labels)
                    && row.unless().stream().noneMatch(exception -> Match.all(exception, labels))
                    && (row.severity() == null || row.severity().equals(labels.get("severity")))
                    && (row.hours() == null || row.hours().latestBy(at).contains(at) && daysOff.applies(row))) {
                rows.add(row);
                if (!row.continues()) {
                    break;
                }
            }
        }
        return rows;
    }

    /** Whether a name in a row stands for a receiver at a time. */
    boolean leadsTo(String name, String receiver, int at) {
        String widened = rotaOfNext(name);
        if (widened != null) {
            // the person whose shift it is, is either on call or overridden
            String second = Installation.phone(
                    rotas.get(widened).get(at < night.installation().handover() ? 1 : 0));
            return transcript.escalatesToNextPerson
                    && receiver.equals(second)
                    && !leadsTo(widened, second, at)
                    && !daysOff.isAway(Installation.person(second), at);
        }
        if (rotaOf(name).isEmpty() && daysOff.isAway(name, at)) {
            return leadsTo(DaysOffManual.rotaOf(name), receiver, at);
        }
        if (!rotas.containsKey(name)) {
            return receiver.equals(name) || receiver.equals(Installation.phone(name));
        }
        String person = rotas.get(name).get(at < night.installation().handover() ? 0 : 1);
        for (Event.Takeover shift : takeovers) {
            if (shift.rota().equals(name) && shift.span().contains(at)) {
                person = shift.person();
            }
        }
        return receiver.equals(Installation.phone(daysOff.inPlaceOf(person, rotas.get(name), at)));
    }

    /** Whether a name stands for someone all night. The next person does not while that person has overridden the shift, or one of the two is away or cannot be reached. */
    boolean isAlwaysStaffed(String name) {
        String rota = rotaOfNext(name);
        return rota == null
                || transcript.escalatesToNextPerson
                        && rotas.get(rota).stream().noneMatch(daysOff::isEverAway)
                        && transcript.refusals.stream()
                                .noneMatch(one -> members(rota).contains(Installation.person(one.receiver())))
                        && takeovers.stream().noneMatch(shift -> shift.rota().equals(rota));
    }

    Optional<String> rotaOf(String person) {
        return rotas.keySet().stream()
                .filter(rota -> rotas.get(rota).contains(person))
                .findFirst();
    }

    /** The people that a name can stand for; none for a receiver. */
    List<String> members(String name) {
        return rotas.getOrDefault(name, night.installation().people().contains(name) ? List.of(name) : List.of());
    }

    /** Whether every contact method of a person has reported a failure, from the first to the last second of a span. */
    boolean isUnreachable(String person, Span span) {
        return night.methods(person).stream().allMatch(method -> isReported(method, true, span));
    }

    /** Whether a contact method of a person has reported no failure in a span. */
    boolean isReachable(String person, Span span) {
        return night.methods(person).stream().anyMatch(method -> isReported(method, false, span));
    }

    boolean isReported(String method, boolean failing, Span span) {
        TreeMap<Integer, Boolean> reports = transcript.reportedFailing.getOrDefault(method, new TreeMap<>());
        Map.Entry<Integer, Boolean> last = reports.floorEntry(span.from());
        return (last != null && last.getValue()) == failing
                && reports.subMap(span.from(), false, span.until(), true).isEmpty();
    }

    /** Whether a message went to a name. What happens in the same second may have come before or after it. */
    boolean wentTo(Transcript.Message message, String name) {
        String receiver = phoneOf(message.receiver());
        return leadsTo(name, receiver, message.decidedAt()) || leadsTo(name, receiver, message.decidedAt() - 1);
    }

    /** The first contact method of the person to whom a receiver belongs; the receiver itself if it is shared. */
    static String phoneOf(String receiver) {
        String person = Installation.person(receiver);
        return person.equals(receiver) ? person : Installation.phone(person);
    }

    /** Whether a call may be that of a step for an alert. A step that is due when an alert fires or returns, or with a reminder, goes out with that news. */
    boolean mayBeStep(Transcript.Message call, History alert, Row.Step step) {
        int fired = Math.min(
                episodes.first(alert).firedAt,
                call.at() == call.alert().firedAt ? episodes.first(call.alert()).firedAt : Span.NEVER);
        return call.change() == ChangeKind.ESCALATED
                || call.at() >= fired + step.after()
                || bringsTeamBack(call, step)
                || isBroughtForward(call, alert)
                || isBroughtForwardForAnother(call, alert, step)
                || call.reminds()
                        && planned().stream()
                                .anyMatch(one -> one.change() == ChangeKind.ESCALATED
                                        && one.alert() == call.alert()
                                        && one.at() == call.decidedAt());
    }

    /** A step that goes out with the first message for one of its names is taken for all of them. */
    private boolean isBroughtForwardForAnother(Transcript.Message call, History alert, Row.Step step) {
        return step.to().size() > 1
                && !transcript.refusals.isEmpty()
                && deliveries.attempts().stream()
                        .filter(one -> one.alert() == call.alert() && one.decidedAt() == call.decidedAt())
                        .anyMatch(one -> isBroughtForward(one, alert)
                                && step.to().stream().anyMatch(name -> wentTo(one, name)));
    }

    /** If nobody can stand in for a person who cannot be reached, the next step goes out with the first message. */
    private boolean isBroughtForward(Transcript.Message call, History alert) {
        return deliveries.mayStandIn(call)
                && standing(alert, call.decidedAt()).routes().stream()
                        .flatMap(route -> route.receivers().stream())
                        .noneMatch(name -> wentTo(call, name));
    }

    /**
     * Whether a call comes with the return of a consequence for which a step is due. For example, a node fails again 15 seconds after its
     * switch. Its team goes on with its escalation then, and does not repeat the step for a further alert of the same row.
     */
    private boolean bringsTeamBack(Transcript.Message call, Row.Step step) {
        return transcript.alerts.values().stream()
                .filter(back -> back.firedAt == call.at() && episodes.first(back).firedAt + step.after() <= call.at())
                .filter(back -> mayCause(call.alert(), back))
                .flatMap(back -> standing(back, call.at()).routes().stream())
                .anyMatch(route -> route.steps().contains(step));
    }

    /** A repetition of a step is skipped if another team of the same cause, or the cause's own route, has escalated to the same name. */
    int longestInterval(History alert, Row.Step step, String name, int at) {
        Set<Route> own = standing(alert, at).routes();
        boolean shared = step.every() > 0
                && causes(alert, at).stream()
                        .flatMap(cause -> withConsequences(cause, at).stream())
                        .map(other -> standing(other, at).possibleRoutes())
                        .filter(routes -> !routes.equals(own))
                        .flatMap(Set::stream)
                        .flatMap(route -> route.steps().stream())
                        .anyMatch(other -> other.to().contains(name));
        return shared ? 2 * step.every() : step.every();
    }

    /** Whether some routes name a receiver, its person, or a rota to which that person belongs. */
    boolean isOn(Set<Route> routes, String receiver) {
        String person = Installation.person(receiver);
        return routes.stream()
                .flatMap(route -> route.names().stream())
                .flatMap(name -> rotas.getOrDefault(name, List.of(name)).stream())
                .anyMatch(person::equals);
    }

    /** Somebody who covers a shift is on the routes of that rota meanwhile. */
    boolean mayBeOnRoute(String receiver, History alert, int at) {
        Set<Route> routes = standing(alert, at).possibleRoutes();
        return isOn(routes, receiver)
                || routes.stream()
                        .flatMap(route -> route.names().stream())
                        .anyMatch(name -> leadsTo(name, phoneOf(receiver), at));
    }

    /** The alert that is passed to a colleague, and its cause if it becomes a consequence as its acknowledgement ends. */
    Stream<History> passed(Transcript.PassedOn request) {
        return Stream.of(request.alert(), transcript.speaker(request.alert(), request.at()))
                .filter(one -> one == request.alert() || mayCause(one, request.alert()));
    }

    boolean isOfPrometheus(History alert) {
        return ofPrometheus.contains(alert.type());
    }

    private boolean isAboutSeveralNodes(History alert) {
        return alert.node() == null && !isOfPrometheus(alert);
    }

    /** Whether an alert is about an outage, a switch or an observer. It stands only for what its messages show, and for the same wave. */
    static boolean standsForServers(History alert) {
        return alert.type().equals(OUTAGE)
                || alert.type().equals("nodes_silent")
                || alert.type().equals("nodes_unreachable");
    }

    /** Whether two alerts may be in one group of likely causes and consequences, as dependencies link their nodes. */
    boolean mayShareAFault(History one, History other) {
        return hasChains
                && one != other
                && Chains.mayBeLink(one)
                && Chains.mayBeLink(other)
                && !Collections.disjoint(linkedNodes(one), linkedNodes(other));
    }

    private Set<String> linkedNodes(History alert) {
        return linkedNodes.computeIfAbsent(
                alert, any -> Chains.linkedWith(night, alert.node() == null ? scope(alert) : List.of(alert.node())));
    }

    /** Whether an alert is open at the same time as another one with which it may be grouped, and which is no certain cause or consequence. */
    boolean mayBeInAGroup(History alert) {
        return transcript.alerts.values().stream()
                .anyMatch(other -> mayShareAFault(alert, other)
                        && other.isEverCritical()
                        && other.firedAt <= alert.endedAt
                        && alert.firedAt <= other.endedAt
                        && !mayCause(alert, other)
                        && !mayCause(other, alert));
    }

    /** What the monitor has decided to send, as if each receiver got it at once. */
    List<Transcript.Message> planned() {
        if (planned == null) {
            planned = transcript.planned.stream()
                    .filter(one -> one.alert().incidentId() != null || !Installation.isPager(one.receiver()))
                    .filter(one -> one.state() == NotificationState.PENDING
                            && !one.receiver().equals("log")
                            && !Chains.isAboutALabel(one.alert()))
                    .map(one -> {
                        int at = night.second(one.createdAt());
                        String thread = Installation.isPager(one.receiver())
                                ? one.alert().incidentId()
                                : one.alertId();
                        return new Transcript.Message(
                                at, at, one.receiver(), transcript.alerts.get(one.alertId()), one, thread, true);
                    })
                    .toList();
        }
        return planned;
    }

    /** Whether one alert may stand for another, directly or through a third. One of Prometheus does for another only by a user's rule. */
    boolean mayCause(History cause, History other) {
        if (cause == other
                || isOfPrometheus(cause) && isOfPrometheus(other) && !SiteRules.isConsequence(other.type())) {
            return false;
        }
        return consequences.computeIfAbsent(cause, this::findConsequences).contains(other);
    }

    private Set<History> findConsequences(History cause) {
        List<History> found = new ArrayList<>(List.of(cause));
        for (int i = 0; i < found.size(); i++) {
            for (History other : transcript.alerts.values()) {
                History one = found.get(i);
                if (!found.contains(other)
                        && (isShippedCause(one, other) || SiteRules.link(one.type(), other.type()) != null)) {
                    found.add(other);
                }
            }
        }
        return new HashSet<>(found);
    }

    /** Whether a user's rule without {@code @notify_affected} links two alerts, so that the team of the second hears of neither. */
    boolean hidesFromItsTeam(History cause, History other) {
        SiteRules.Link link = SiteRules.link(cause.type(), other.type());
        return link != null && !link.notifiesAffected();
    }

    /** The table of shipped causes. */
    private boolean isShippedCause(History cause, History other) {
        // the note about a mistyped label has no node, but stands for no servers
        if (Chains.isAboutALabel(cause.first)
                || other.type().equals("quorum_lost") && !cause.type().equals("nodes_unreachable")) {
            return false;
        }
        if (isAboutSeveralNodes(cause)) {
            return isAboutSeveralNodes(other)
                    || other.node() != null && scope(cause).contains(other.node());
        }
        if (cause.node() == null || !cause.node().equals(other.node())) {
            return false;
        }
        return switch (cause.type()) {
            case "node_failure" -> true;
            case "node_silent" -> !other.type().equals("node_failure");
            case "InstanceDown" -> !isOfPrometheus(other) && !other.type().equals("node_failure");
            case "health_check_failed" -> other.type().equals("health_check_failed");
            case "redis_down", "postgresql_down" ->
                other.type().equals("health_check_failed")
                        && !other.first.subject().endsWith("/app");
            case "disk_usage" -> other.type().equals("disk_full");
            case SiteRules.RAID -> other.type().equals("linux_raid_gone");
            default -> false;
        };
    }

    /** The critical alerts that are open at a time and may be the cause of a critical one. */
    List<History> causes(History alert, int at) {
        return causes
                .computeIfAbsent(
                        alert,
                        any -> transcript.alerts.values().stream()
                                .filter(cause -> mayCause(cause, alert))
                                .toList())
                .stream()
                .filter(cause -> cause.isOpen(at) && cause.isCritical(at))
                .toList();
    }

    /** An alert, and those that are open at a time and may be consequences whose teams it affects. */
    List<History> withConsequences(History alert, int at) {
        return transcript.alerts.values().stream()
                .filter(other ->
                        other == alert || other.isOpen(at) && mayCause(alert, other) && !hidesFromItsTeam(alert, other))
                .toList();
    }
}
