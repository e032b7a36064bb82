package io.tocsin.report;

import java.time.Instant;
import java.time.ZoneId;

/**
 * The period of a {@link ReportResponse} or {@link ProblemsResponse}.
 *
 * @param completeSince null unless there were too many alerts or messages; then only the time after this instant is complete
 * @param cutShort says that in a sentence; null if the period is complete
 */
public record ReportPeriod(Instant since, Instant until, ZoneId timeZone, Instant completeSince, String cutShort) {
    static ReportPeriod of(Reports.Past past) {
        Period period = past.period();
        return new ReportPeriod(period.from(), period.until(), period.zone(), past.completeSince(), past.cutShort());
    }
}
