package io.tocsin.api;

import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.report.Period;
import io.tocsin.report.ProblemFilter;
import io.tocsin.report.ReportCsv;
import io.tocsin.report.Reports;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestParameters;
import io.tocsin.serve.Responses;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Serves the problems and the figures of a period, as JSON or CSV. */
final class ReportRoutes {
    private static final String CSV = "text/csv; charset=utf-8";

    private final Reports reports;

    ReportRoutes(Reports reports) {
        this.reports = reports;
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.get("/api/v1/problems", Access.VIEWER, this::problems)
                        .parameters(
                                "since",
                                "until",
                                "time_zone",
                                "q",
                                "state",
                                "severity",
                                "cluster",
                                "node",
                                "alert_type",
                                "limit",
                                "offset",
                                "csv"),
                HttpRoute.get("/api/v1/report", Access.VIEWER, this::report)
                        .parameters("since", "until", "time_zone", "csv"));
    }

    private void problems(RoutingContext ctx) {
        RequestParameters parameters = RequestParameters.of(ctx);
        Period period = period(parameters, "7d", reports::period);
        ProblemFilter filter = new ProblemFilter(
                parameters.constants("state", AlertState.values()),
                parameters.constants("severity", Severity.values()),
                parameters.text("cluster"),
                parameters.text("node"),
                parameters.text("alert_type"),
                parameters.text("q"));
        int offset = parameters.number("offset", 0, 0, Integer.MAX_VALUE);
        int limit = parameters.number("limit", 100, 1, 1000);
        if (parameters.flag("csv", false)) {
            download(ctx, "alerts", period, reports.problemsCsv(period, filter));
        } else {
            Responses.send(ctx, reports.problems(period, filter, offset, limit));
        }
    }

    private void report(RoutingContext ctx) {
        RequestParameters parameters = RequestParameters.of(ctx);
        Period period = period(parameters, Period.LAST_WEEK, reports::period);
        Set<ReportCsv.Table> tables = parameters.constants("csv", ReportCsv.Table.values());
        if (tables.size() > 1) {
            throw HttpFault.invalid("csv: found " + tables.size() + " tables; allowed: one");
        }
        if (tables.isEmpty()) {
            Responses.send(ctx, reports.report(period));
        } else {
            ReportCsv.Table table = tables.iterator().next();
            download(ctx, table.wire(), period, reports.reportCsv(period, table));
        }
    }

    /** Reads a period as {@link Reports#period} does. */
    interface PeriodReader {
        Period read(String since, String until, ZoneId zone);
    }

    /** The period that the parameters {@code since}, {@code until} and {@code time_zone} name. */
    static Period period(RequestParameters parameters, String usualSince, PeriodReader reader) {
        ZoneId zone = parameters.zone("time_zone");
        try {
            return reader.read(
                    Objects.requireNonNullElse(parameters.text("since"), usualSince), parameters.text("until"), zone);
        } catch (DateTimeException | IllegalArgumentException invalid) {
            throw HttpFault.invalid(invalid.getMessage());
        }
    }

    private static void download(RoutingContext ctx, String table, Period period, Future<Buffer> csv) {
        String name = "tocsin-" + table + "-" + LocalDate.ofInstant(period.from(), period.zone()) + ".csv";
        csv.onFailure(ctx::fail).onSuccess(body -> {
            ctx.response().putHeader("Content-Disposition", "attachment; filename=\"" + name + "\"");
            Responses.write(ctx, 200, CSV, body);
        });
    }
}
