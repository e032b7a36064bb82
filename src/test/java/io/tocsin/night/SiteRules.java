package io.tocsin.night;

import io.tocsin.evaluate.parse.RuleFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What a user has written beside the default rules: a limit, cause rules, and the exceptions of a night. */
final class SiteRules {
    static final String BACKLOG = "backlog";
    static final int BACKLOG_LIMIT_MIB = 16;
    static final int BACKLOG_CLEAR_MIB = 8;

    /** The default alert about an array that lacks a disk. */
    static final String RAID = "linux_raid_degraded";

    /** Types with capital letters come from Prometheus. */
    static final List<Link> LINKS = List.of(
            new Link("DatabaseOffline", "OrdersFail", true),
            new Link("QueueBlocked", "MailIsLate", false),
            new Link(RAID, "SlowWrites", true),
            new Link("BrokerBusy", BACKLOG, true));

    /** The other default rules are about programs that no night has, and would take several seconds to compile. */
    private static final Set<String> FOLDERS =
            Set.of("absence", "cause", "escalation", "linux", "quorum", "routing", "threshold", "trend");

    /** A cause rule, by which each alert of one type explains each of another type, on whichever nodes they are. */
    record Link(String cause, String consequence, boolean notifiesAffected) {
        private String drl() {
            return """
                    rule "%1$s explains %2$s"
                    %3$s
                    when
                        $cause : Alert(alertType == "%1$s", $c : cluster)
                        $a : Alert(alertType == "%2$s", cluster == $c)
                    then
                        insertLogical(new Consequence($a.id(), $cause.id()));
                    end
                    """.formatted(cause, consequence, notifiesAffected ? "@notify_affected" : "");
        }
    }

    private SiteRules() {}

    /** Null if no rule of the user makes one type the cause of the other. */
    static Link link(String cause, String consequence) {
        for (Link link : LINKS) {
            if (link.cause.equals(cause) && link.consequence.equals(consequence)) {
                return link;
            }
        }
        return null;
    }

    static boolean isConsequence(String type) {
        return LINKS.stream().anyMatch(link -> link.consequence.equals(type));
    }

    /** The user's rules with those of a folder that nights can meet. */
    static Map<String, String> texts(Path folder) {
        Map<String, String> all = new TreeMap<>(RuleFolder.read(folder, false).texts());
        all.keySet().removeIf(file -> !FOLDERS.contains(file.split("/")[0]));
        all.put(
                "site/causes.drl",
                LINKS.stream()
                        .map(Link::drl)
                        .collect(Collectors.joining("\n", "package rules;\n\nimport io.tocsin.model.*;\n\n", "")));
        all.put("site/limits.csv", """
                alert,severity,metric,node,direction,limit,clear,hold,runbook
                %s,critical,backlog_bytes,*,max,%dMiB,%dMiB,1m,none: simulated
                """.formatted(BACKLOG, BACKLOG_LIMIT_MIB, BACKLOG_CLEAR_MIB));
        return all;
    }

    /** The table of a night's exceptions by its file name; empty if it has none. */
    static Map<String, String> exceptions(Night night) {
        String rows = night.all(Event.RuleException.class).stream()
                .map(one -> one.type()
                        + (one.limitMib() == null ? "," : "," + one.limitMib() + "MiB")
                        + (one.hold() == null ? ",\n" : "," + one.hold() + "s\n"))
                .collect(Collectors.joining());
        return rows.isEmpty() ? Map.of() : Map.of("site/exceptions.csv", "alert,limit,hold\n" + rows);
    }
}
