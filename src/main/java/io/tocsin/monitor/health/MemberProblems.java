package io.tocsin.monitor.health;

import io.tocsin.bus.Address;
import io.tocsin.membership.ReachProblem;
import io.tocsin.membership.WorkSharing;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.Commands;
import io.tocsin.monitor.port.ProblemReports;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;

/**
 * Raises an alert for each problem with which this member keeps running: account files with mistakes, a receiver left out of
 * the configuration, a data directory that cannot be written. Its parts report them to {@link Address#PROBLEM}.
 *
 * @param cluster the monitored cluster that the alerts belong to
 * @param member the name of this host in them
 */
public record MemberProblems(ProblemReports reports, String cluster, String member) {
    /** Listens to the parts of this member. */
    public static MemberProblems start(Vertx vertx, Commands commands, String cluster, String member) {
        MemberProblems problems = new MemberProblems(ProblemReports.start(vertx, commands), cluster, member);
        vertx.eventBus().<JsonObject>localConsumer(Address.PROBLEM, message -> problems.take(message.body()));
        return problems;
    }

    private void take(JsonObject report) {
        String subject = report.getString("subject");
        String shown = report.getBoolean("shared", false) ? subject : member + "/" + subject;
        reports.reportChange(
                subject,
                new Command.MemberProblem(
                        cluster, shown, report.getString("problem"), report.getBoolean("critical", false)));
    }

    /**
     * Reports a part of this member.
     *
     * @param problem null if it has none
     */
    public void report(String subject, String problem) {
        report(subject, problem, false);
    }

    /** The same, as a critical alert or a warning. */
    public void report(String subject, String problem, boolean critical) {
        reports.reportChange(subject, new Command.MemberProblem(cluster, member + "/" + subject, problem, critical));
    }

    /** The same for a problem that all members have, which raises one alert. */
    public void reportForAll(String subject, String problem) {
        reports.reportChange(subject, new Command.MemberProblem(cluster, subject, problem, false));
    }

    /** Reports what this member cannot reach although another member does, if it is one of several. */
    public void reportNetwork(WorkSharing sharing) {
        if (sharing.isOneOfSeveral()) {
            sharing.alertsIn(cluster);
            ReachProblem found = sharing.problem().orElse(new ReachProblem(null, false));
            reports.reportChange(
                    "network", new Command.MemberProblem(cluster, member + "/network", found.text(), found.critical()));
        }
    }
}
