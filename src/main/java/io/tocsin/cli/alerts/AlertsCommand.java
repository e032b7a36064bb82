package io.tocsin.cli.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.ApiOption;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.AlertTable;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.OpenProblem;
import io.tocsin.model.Text;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code alerts}. */
@Command(
        name = "alerts",
        description = {
            "List open problems, the most urgent first.",
            "A problem is an alert with its consequences and its alert group. Exits with 1 if there are none.",
            "Pending alerts are only counted, unless --state names them.",
            "With -q, -o json or --state resolved, lists each alert, newest first.",
            "With --since, lists the problems of a period, each with its consequences."
        },
        footer = {
            "",
            "Examples:",
            "  ./tocsin alerts",
            "  ./tocsin alerts --severity critical --node web-1",
            "  ./tocsin alerts --since 7d --search disk"
        })
public final class AlertsCommand extends RemoteCommand {
    private static final int MAX_LIMIT = 100_000;

    @Mixin
    private AlertFilter filter;

    @Mixin
    private PeriodOptions period;

    @Option(
            names = "--search",
            paramLabel = "TEXT",
            description = "With --since: only problems with these words or labels, such as \"disk team=db\".")
    private String search;

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "200",
            description = "Maximum number of problems or alerts. Default: 200.")
    private int limit;

    @Option(names = "--unfold", description = "Give each consequence, change and pending alert a row of its own.")
    private boolean unfold;

    @Override
    protected int run() {
        if (limit < 1 || limit > MAX_LIMIT) {
            throw Exit.failure("--limit " + limit + ": expected 1 to " + MAX_LIMIT);
        }
        if (period.isSet()) {
            String words = search == null ? "" : "&q=" + ApiClient.encode(search);
            return PastProblems.list(api(), reply, period.query(null), filter.queryOfAnyState() + words, limit);
        }
        if (search != null) {
            throw Exit.failure("--search: needs --since, such as --since 7d");
        }
        return output.json() || output.quiet() || !filter.isOnlyOpen() ? listAlerts() : listProblems();
    }

    private int listProblems() {
        // a cause is often older than its consequences, so it takes more than the newest alerts to find it
        int most = Math.max(limit, OpenProblem.MOST_FOLDED);
        List<JsonNode> alerts = ApiOption.alerts(api(), filter.query(), most).stream()
                .sorted(OpenProblem.URGENT_FIRST)
                .toList();
        if (alerts.isEmpty()) {
            reply.note("no alerts");
            return Exit.NEGATIVE;
        }
        // a pending alert may well be over before it fires, so it is no problem yet
        List<JsonNode> listed = unfold || filter.namesStates()
                ? alerts
                : alerts.stream()
                        .filter(one -> !OpenProblem.isPending(one) || OpenProblem.isChange(one))
                        .toList();
        List<OpenProblem> rows =
                unfold ? listed.stream().map(OpenProblem::alone).toList() : OpenProblem.fold(listed);
        long changes =
                unfold ? 0 : alerts.stream().filter(OpenProblem::isChange).count();
        long pending = alerts.stream()
                .filter(one -> OpenProblem.isPending(one) && !OpenProblem.isChange(one))
                .count();
        String others = (changes == 0 ? "" : ", and " + Text.counted(changes, "change"))
                + (pending == 0 ? "" : ", and " + pending + " pending") + "; --unfold lists each alert";
        if (rows.isEmpty()) {
            reply.note("no problems" + others);
            return Exit.NEGATIVE;
        }
        print(rows.subList(0, Math.min(limit, rows.size())));
        Long total = alerts.size() < most ? null : ApiOption.count(api(), filter.query());
        if (total != null && total > most) {
            reply.warn(String.format(
                    Locale.ROOT,
                    "only the newest %,d of %,d alerts were read; --limit %d shows all",
                    most,
                    total,
                    total));
        } else if (rows.size() > limit) {
            reply.warn(String.format(
                    Locale.ROOT, "%,d of %,d rows; --limit %d shows all", limit, rows.size(), rows.size()));
        }
        if (rows.size() < alerts.size()) {
            long problems = rows.stream()
                    .filter(row -> !OpenProblem.isPending(row.alert()))
                    .count();
            reply.note(Text.counted(problems, "problem") + " with "
                    + Text.counted(alerts.size() - pending - changes, "alert") + others);
        }
        return 0;
    }

    private void print(List<OpenProblem> rows) {
        new AlertTable(reply.ansi(), terminal.clock().instant(), reply.width())
                .lines(rows, api().times())
                .forEach(reply::styled);
    }

    private int listAlerts() {
        List<JsonNode> alerts = ApiOption.alerts(api(), filter.query(), limit);
        Long total = alerts.size() < limit || output.quiet()
                ? Long.valueOf(alerts.size())
                : ApiOption.count(api(), filter.query());
        ObjectNode document = Json.object().put("total", total);
        document.putArray("alerts").addAll(alerts);
        reply.print(document, Json.texts(alerts, "id"), () -> {
            if (!alerts.isEmpty()) {
                print(alerts.stream().map(OpenProblem::alone).toList());
            }
        });
        if (total != null && total > alerts.size()) {
            reply.warn(
                    String.format(Locale.ROOT, "%,d of %,d alerts; --limit %d shows all", alerts.size(), total, total));
        }
        if (alerts.isEmpty()) {
            reply.note("no alerts");
        }
        return alerts.isEmpty() ? Exit.NEGATIVE : 0;
    }
}
