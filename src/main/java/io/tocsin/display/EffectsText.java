package io.tocsin.display;

import io.tocsin.model.Alert;
import io.tocsin.model.GroupLink;
import io.tocsin.model.Headline;
import io.tocsin.model.Incident;
import io.tocsin.model.Rules;
import io.tocsin.model.Text;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Words how the alerts of one fault belong together: {@code Probably because of it: PostgreSQL is down, and shop.example.org fails}. */
public final class EffectsText {

    private static final int LONGEST = 100;
    private static final int FEW = 3;
    private static final Pattern CLAUSE_END = Pattern.compile("[,:] ");

    /** A visitor sees no difference between these. */
    private static final Set<String> FAILED_PROBES =
            Set.of("component_unhealthy", "component_degraded", "blackbox_probe_failed", "node_failure", "node_silent");

    private EffectsText() {}

    /** Whether an alert says that a check from outside fails. */
    public static boolean isAboutAProbe(Alert alert) {
        return FAILED_PROBES.contains(alert.alertType());
    }

    /** What the resolution of one alert says of others, of which there is at least one: {@code Not back yet: shop fails, and 2 more}. */
    public static String notBack(List<Alert> failing, Alert resolved) {
        return "Not back yet: " + of(failing.get(0), resolved) + andMore(failing);
    }

    /** The same if their latest readings may be from before the repair, so that they may have recovered as well. */
    public static String notKnownToBeBack(List<Alert> failing, Alert resolved) {
        return "Not known to be back yet: " + Headline.quoted(of(failing.get(0), resolved)) + andMore(failing);
    }

    private static String andMore(List<Alert> failing) {
        return failing.size() == 1 ? "" : ", and " + (failing.size() - 1) + " more";
    }

    /** That an alert has outlasted a repair: {@code shop.example.org still fails}. */
    public static String stillFails(Alert alert) {
        return isAboutAProbe(alert) && alert.node() != null ? shown(alert.node()) + " still fails" : "This still fails";
    }

    /** One of the {@link Incident#effects} of a cause. It names its node unless that is the node of the cause, which may be null. */
    public static String of(Alert consequence, Alert cause) {
        String node = consequence.node();
        boolean here = node == null || cause != null && node.equals(cause.node());
        if (node != null && FAILED_PROBES.contains(consequence.alertType())) {
            String component = Rules.text(consequence.symptom().context(), "component");
            if (!here || !component.isEmpty()) {
                return shown(here ? component : node) + " fails";
            }
        }
        // the first clause: "PostgreSQL is down, or refuses its exporter"
        String said = shown(Headline.tidied(firstClause(consequence.message())));
        return here || Headline.mentions(said, node) ? said : said + " on " + shown(node);
    }

    /**
     * The lines of a message about the likely cause and the effects of an alert; none if it has neither. The alerts of its own program have a line of their own, because a
     * lost majority has not killed the members.
     */
    public static List<String> lines(Alert cause) {
        return relations(cause).stream().map(Relation::line).toList();
    }

    /**
     * One of the {@link #lines} in its parts.
     *
     * @param label such as {@code With it}
     * @param separator what stands between the two in a line
     * @param said such as {@code shop fails}
     */
    public record Relation(String label, String separator, String said) {
        String line() {
            return label + separator + said;
        }
    }

    /** The {@link #lines} for a table. */
    public static List<Relation> relations(Alert cause) {
        Incident incident = Incident.of(cause);
        Set<String> led = new LinkedHashSet<>();
        Set<String> same = new LinkedHashSet<>();
        int repeated = 0;
        // a site is the end of its chain, unlike a lost machine
        boolean isSite = isAboutAProbe(cause) && !cause.alertType().startsWith("node_");
        String program = cause.alertType().split("_", 2)[0] + "_";
        for (int i = 0;
                i < Math.min(incident.effects().size(), incident.consequences().size());
                i++) {
            String name = incident.consequences().get(i);
            if (isSite && !FAILED_PROBES.contains(name.split(" ", 2)[0])) {
                same.add(incident.effects().get(i));
            } else if (FAILED_PROBES.contains(cause.alertType()) || !name.startsWith(program)) {
                led.add(incident.effects().get(i));
            } else if (name.startsWith(cause.alertType() + " ")) {
                repeated++;
            } else {
                same.add(incident.effects().get(i));
            }
        }
        int more = incident.effects().size() == incident.consequences().size() ? incident.more() : 0;
        if (repeated > 0) {
            same.add(Text.counted(repeated + (led.isEmpty() ? more : 0), "more alert") + " of this kind");
        }
        if (more > 0 && (repeated == 0 || !led.isEmpty())) {
            (led.isEmpty() ? same : led).add(more + " more");
        }
        GroupLink link = incident.link();
        if (link.cause() != null || link.released()) {
            // it is not the beginning of their chain
            led.addAll(same);
            return Stream.concat(
                            Stream.ofNullable(link.cause()).map(said -> new Relation("Probably because", " ", said)),
                            line("With it", led))
                    .toList();
        }
        return Stream.concat(line("Probably because of it", led), line("With it", same))
                .toList();
    }

    /** What some alerts say, in one phrase that names the first few: {@code shop fails, blog fails, wiki fails, and 2 more}. */
    public static String few(List<String> said) {
        Set<String> named = new LinkedHashSet<>(said.subList(0, Math.min(FEW, said.size())));
        if (said.size() > named.size()) {
            named.add(said.size() - named.size() + " more");
        }
        return line("", named).map(Relation::said).findFirst().orElse("");
    }

    private static Stream<Relation> line(String label, Set<String> effects) {
        List<String> all = List.copyOf(effects);
        int last = all.size() - 1;
        return last < 0
                ? Stream.empty()
                : Stream.of(new Relation(
                        label,
                        ": ",
                        String.join(", ", all.subList(0, last)) + (last == 0 ? "" : ", and ") + all.get(last)));
    }

    /** One word is no clause, so {@code Error: disk failed} stays whole. */
    private static String firstClause(String message) {
        Matcher end = CLAUSE_END.matcher(message);
        return end.find(message.indexOf(' ') + 1) ? message.substring(0, end.start()) : message;
    }

    private static String shown(String text) {
        return Text.clean(Text.cut(text, LONGEST));
    }
}
