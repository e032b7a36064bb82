package io.tocsin.store;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.recipients.RotaOverride;
import io.tocsin.silence.Silence;
import io.tocsin.store.kept.ServiceIncident;
import io.tocsin.store.kept.UsedLink;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table of a {@link io.tocsin.store.kept.RecordStore}.
 *
 * @param kind what a record is, for messages
 * @param columns the key first; {@code updated_at}, if there is one, tells which of two versions is the later one
 * @param order the column by which all records are listed
 * @param expiry the column with the instant from which {@code kept} counts
 * @param kept how long {@link Retention} keeps a record
 * @param values the values of a record, in the order of the columns
 * @param reader throws {@link IllegalArgumentException} for a row that is no valid record
 */
record RecordTable<T>(
        String name,
        String kind,
        List<String> columns,
        String order,
        String expiry,
        Duration kept,
        Function<T, List<Object>> values,
        StatementBatch.RowReader<T> reader) {
    /** Begins the line of a matcher that a silence has from its account. Every release reads it as an ordinary matcher. */
    private static final String OF_ACCOUNT = " ";

    static final RecordTable<Silence> SILENCES = new RecordTable<>(
            "silence",
            "silence",
            List.of(
                    "id",
                    "matchers",
                    "starts_at",
                    "ends_at",
                    "created_by",
                    "comment",
                    "updated_at",
                    "created_at",
                    "expired_by",
                    "planned_starts_at",
                    "planned_ends_at"),
            "ends_at",
            "ends_at",
            Duration.ofDays(30),
            one -> Arrays.asList(
                    one.id(),
                    one.matchers().stream()
                            .map(matcher -> (one.accountMatchers().contains(matcher) ? OF_ACCOUNT : "") + matcher)
                            .collect(Collectors.joining("\n")),
                    MicrosColumn.of(one.startsAt()),
                    MicrosColumn.of(one.endsAt()),
                    one.createdBy(),
                    one.comment(),
                    MicrosColumn.of(one.updatedAt()),
                    MicrosColumn.of(one.createdAt()),
                    one.earlyEnd() == null ? null : one.earlyEnd().by(),
                    one.earlyEnd() == null
                            ? null
                            : MicrosColumn.of(one.earlyEnd().plannedStart()),
                    one.earlyEnd() == null
                            ? null
                            : MicrosColumn.of(one.earlyEnd().plannedEnd())),
            row -> new Silence(
                    row.getString(1),
                    // not lines(), as a value may contain a carriage return
                    Stream.of(row.getString(2).split("\n"))
                            .map(LabelMatcher::parse)
                            .toList(),
                    Rows.instant(row, 3),
                    Rows.instant(row, 4),
                    row.getString(5),
                    row.getString(6),
                    Rows.instant(row, 7),
                    Stream.of(row.getString(2).split("\n"))
                            .filter(line -> line.startsWith(OF_ACCOUNT))
                            .map(LabelMatcher::parse)
                            .toList(),
                    Objects.requireNonNullElse(Rows.instant(row, 8), Rows.instant(row, 7)),
                    Rows.instant(row, 10) == null
                            ? null
                            : new Silence.EarlyEnd(row.getString(9), Rows.instant(row, 10), Rows.instant(row, 11))));

    static final RecordTable<RotaOverride> TAKEOVERS = new RecordTable<>(
            "takeover",
            "takeover",
            List.of("id", "rota", "person", "starts_at", "ends_at", "created_by", "updated_at"),
            "starts_at",
            "ends_at",
            Duration.ofDays(30),
            one -> List.of(
                    one.id(),
                    one.rota(),
                    one.person(),
                    MicrosColumn.of(one.startsAt()),
                    MicrosColumn.of(one.endsAt()),
                    one.createdBy(),
                    MicrosColumn.of(one.updatedAt())),
            row -> new RotaOverride(
                    row.getString(1),
                    row.getString(2),
                    row.getString(3),
                    Rows.instant(row, 4),
                    Rows.instant(row, 5),
                    row.getString(6),
                    Rows.instant(row, 7)));

    /** Kept after their expiry, as a repeated message has the same link with a later one. */
    static final RecordTable<UsedLink> USED_LINKS = new RecordTable<>(
            "used_link",
            "used link",
            List.of("link", "answer", "used_at", "expires_at"),
            "expires_at",
            "expires_at",
            Duration.ofDays(7),
            one -> List.of(one.name(), one.answer(), MicrosColumn.of(one.at()), MicrosColumn.of(one.expires())),
            row -> new UsedLink(row.getString(1), row.getString(2), Rows.instant(row, 3), Rows.instant(row, 4)));

    static final RecordTable<ServiceIncident> SERVICE_INCIDENTS = new RecordTable<>(
            "service_incident",
            "PagerDuty incident",
            List.of("id", "dedup_key", "opened_at"),
            "opened_at",
            "opened_at",
            Duration.ofDays(90),
            one -> List.of(one.id(), one.dedupKey(), MicrosColumn.of(one.openedAt())),
            row -> new ServiceIncident(row.getString(1), row.getString(2), Rows.instant(row, 3)));

    static final List<RecordTable<?>> ALL = List.of(SILENCES, TAKEOVERS, USED_LINKS, SERVICE_INCIDENTS);

    /** The column of the key. */
    String key() {
        return columns.get(0);
    }
}
