package io.tocsin.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code alerts}. */
@Command(
        name = "alerts",
        description = {
            "List alerts, newest first.",
            "Lists open alerts unless --state is given. Exits with 1 if there are none.",
            "With --since, lists the problems of a period, each with its consequences."
        },
        footer = {
            "",
            "Examples:",
            "  ./tocsin alerts",
            "  ./tocsin alerts --severity critical --node web-1",
            "  ./tocsin alerts --since 7d --search disk"
        })
final class AlertsCommand extends RemoteCommand {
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
            description = "Maximum number of alerts. Default: 200.")
    private int limit;

    @Override
    int run() {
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
        List<JsonNode> alerts = ApiOption.alerts(api(), filter.query(), limit);
        Long total = alerts.size() < limit || output.quiet()
                ? Long.valueOf(alerts.size())
                : ApiOption.count(api(), filter.query());
        ObjectNode document = Json.object().put("total", total);
        document.putArray("alerts").addAll(alerts);
        AlertTable table = new AlertTable(reply.ansi(), terminal.clock().instant(), reply.width());
        reply.print(document, Json.texts(alerts, "id"), () -> {
            if (!alerts.isEmpty()) {
                table.lines(alerts, api().times()).forEach(reply::styled);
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
