package io.tocsin.config.reload;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.routes.RouteRow;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Text;
import io.tocsin.monitor.simulate.CriticalRouting;
import io.tocsin.monitor.simulate.CriticalRouting.Receivers;
import io.tocsin.oncall.Recipients;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Which edits without mistakes go into force now, and why the others are held back. Edits of both parts go together if they can.
 * Otherwise each is judged against what is in force. It depends on its arguments alone.
 *
 * @param heldBack the edited parts that stay as they are
 * @param objection why they do; null if none does
 * @param warnings about names that rows or rules use and that are missing from now on, a line each
 */
public record ReloadDecision(Set<Part> heldBack, Objection objection, List<String> warnings) {
    /** Nothing is held back. */
    static final ReloadDecision ALL = new ReloadDecision(Set.of(), null, List.of());

    private static final int MAX_WARNINGS = 10;

    /** What decides who is notified: the rules with their tables, and the receivers of a configuration. */
    public record Routing(RuleSet rules, Receivers receivers) {
        private RowReceivers rows() {
            return new RowReceivers(rules.routes(), receivers.recipients());
        }
    }

    /**
     * What an edit would do.
     *
     * @param stranded the rows that have a working receiver, and would have none
     * @param leavesNobody whether critical alerts that notify somebody would notify nobody
     */
    record Objection(List<RouteRow> stranded, boolean leavesNobody) {
        static final String FORCE = "\"tocsin reload --force\" activates it anyway";

        /** Whether it looks like half of an edit, such as of a rename, so that the other half may follow at any moment. */
        public boolean waits() {
            return !stranded.isEmpty();
        }

        /** The reason and the ways out in one line, for the part that is held back. */
        String text(Part part) {
            if (!waits()) {
                return "nobody would hear of a critical alert; " + FORCE;
            }
            RouteRow first = stranded.get(0);
            String names = Text.cut(String.join(" or ", RowReceivers.names(first)), 100);
            String more = stranded.size() == 1 ? "" : " and " + Text.counted(stranded.size() - 1, "more row");
            return Text.clean(first.rule().place() + more + " would have no receiver, as "
                    + (part == Part.RULES
                            ? "the configuration has no working " + names + ". The edit waits until it has"
                            : "the edit leaves no working " + names + ". It waits until the table is changed too")
                    + "; " + FORCE);
        }
    }

    /**
     * Decides. Blocks, as it may try alerts under the rules.
     *
     * @param edited has the very objects of {@code inForce} for a part that is not edited, or has mistakes
     * @param critical tries critical alerts
     * @param force whether nothing is held back
     */
    public static ReloadDecision of(Routing inForce, Routing edited, CriticalRouting critical, boolean force) {
        Objection objection = force ? null : objection(inForce, edited, critical);
        if (objection == null) {
            return new ReloadDecision(Set.of(), null, warnings(inForce, edited));
        }
        boolean rules = edited.rules != inForce.rules;
        if (!rules || edited.receivers == inForce.receivers) {
            return new ReloadDecision(Set.of(rules ? Part.RULES : Part.CONFIGURATION), objection, List.of());
        }
        Routing rulesAlone = new Routing(edited.rules, inForce.receivers);
        if (objection(inForce, rulesAlone, critical) == null) {
            return new ReloadDecision(Set.of(Part.CONFIGURATION), objection, warnings(inForce, rulesAlone));
        }
        Routing configurationAlone = new Routing(inForce.rules, edited.receivers);
        if (objection(inForce, configurationAlone, critical) == null) {
            return new ReloadDecision(Set.of(Part.RULES), objection, warnings(inForce, configurationAlone));
        }
        return new ReloadDecision(Set.of(Part.values()), objection, List.of());
    }

    /** Why a part is held back; null if it is not. */
    public Objection against(Part part) {
        return heldBack.contains(part) ? objection : null;
    }

    /** Null if there is none. */
    private static Objection objection(Routing before, Routing after, CriticalRouting critical) {
        List<RouteRow> stranded = after.rows().strandedSince(before.rows());
        boolean nobody = after.receivers != before.receivers
                        && critical.leavesNobody(after.rules, before.receivers, after.receivers)
                || after.rules != before.rules
                        && !critical.notifiesAnybody(after.rules, after.receivers)
                        && critical.notifiesAnybody(before.rules, before.receivers);
        return stranded.isEmpty() && !nobody ? null : new Objection(stranded, nobody);
    }

    /** Each name with its first place. A rota of one has no next person, which is no mistake. */
    private static Map<String, String> unknownInRules(Routing routing) {
        Recipients recipients = routing.receivers.recipients();
        Map<String, String> names = new LinkedHashMap<>();
        routing.rules.addressees().stream()
                .filter(one -> !recipients.knows(one.name()))
                .filter(one -> !recipients.knows(one.name().replaceFirst(Recipients.NEXT + "$", "")))
                .forEach(one -> names.putIfAbsent(one.name(), one.file() + ":" + one.line()));
        return names;
    }

    private static List<String> warnings(Routing before, Routing after) {
        Map<String, String> unknown = unknownInRules(after);
        unknown.keySet().removeAll(unknownInRules(before).keySet());
        after.rows()
                .unknownSince(before.rows())
                .forEach((name, row) -> unknown.put(name, row.rule().place()));
        List<String> all = unknown.entrySet().stream()
                .map(one -> Text.clean(one.getValue() + " names " + one.getKey()
                        + ", which is not a receiver, rota or person; nothing is sent there"
                        + DidYouMean.question(after.receivers.recipients().inOtherCase(one.getKey()))))
                .toList();
        return all.size() <= MAX_WARNINGS
                ? all
                : Stream.concat(
                                all.stream().limit(MAX_WARNINGS),
                                Stream.of("rows and rules use "
                                        + Text.counted(all.size() - MAX_WARNINGS, "more such name")))
                        .toList();
    }
}
