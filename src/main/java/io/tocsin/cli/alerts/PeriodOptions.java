package io.tocsin.cli.alerts;

import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.output.Exit;
import io.tocsin.report.ReportPeriod;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import picocli.CommandLine.Option;

/** The options that choose a period of the past, which the member reads in its time zone. */
final class PeriodOptions {
    private static final DateTimeFormatter DATED = DateTimeFormatter.ofPattern("EEE d MMM uuuu HH:mm", Locale.ENGLISH);
    private static final DateTimeFormatter SHORT = DateTimeFormatter.ofPattern("EEE dd MMM HH:mm", Locale.ENGLISH);

    @Option(
            names = "--since",
            paramLabel = "WHEN",
            description = "Start of the period: 7d, 2026-12-25, \"2026-12-25 18:00\", weekend, last-week or last-month."
                    + " Dates are in the server's time_zone.")
    private String since;

    @Option(
            names = "--until",
            paramLabel = "WHEN",
            description =
                    "End of the period; a date includes that day. Default: now, or the end of the weekend, week or month.")
    private String until;

    boolean isSet() {
        return since != null || until != null;
    }

    /** The period as query parameters, the first without a separator. */
    String query(String usualSince) {
        if (since == null && until != null) {
            throw Exit.failure("--until " + until + ": needs --since");
        }
        return "since=" + ApiClient.encode(since == null ? usualSince : since)
                + (until == null ? "" : "&until=" + ApiClient.encode(until));
    }

    /** Gets an answer about a period; a complaint about one of its ends names the option. */
    static ApiClient.Response get(ApiClient api, String path) {
        ApiClient.Response response = api.request(path);
        if (response.status() == 404) {
            throw Exit.failure(api.url() + " has no reports; it runs an earlier version of Tocsin");
        }
        try {
            if (response.status() != 200) {
                api.document(path, response);
            }
            return response;
        } catch (Exit refusal) {
            throw refusal.getMessage().matches("(since|until): .*")
                    ? Exit.failure("--" + refusal.getMessage())
                    : refusal;
        }
    }

    /** The period of an answer for people: {@code Mon 21 Dec 2026 00:00 to Mon 28 Dec 2026 00:00 (Europe/Vienna)}. */
    static String text(ReportPeriod period) {
        return DATED.format(period.since().atZone(period.timeZone())) + " to "
                + DATED.format(period.until().atZone(period.timeZone())) + " (" + period.timeZone() + ")";
    }

    /** An instant of an answer in the zone of its period: {@code Sat 26 Dec 03:12}. */
    static String time(Instant at, ReportPeriod period) {
        return SHORT.format(at.atZone(period.timeZone()));
    }
}
