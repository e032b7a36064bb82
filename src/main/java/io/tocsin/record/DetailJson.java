package io.tocsin.record;

import static com.fasterxml.jackson.annotation.JsonFormat.Shape.ARRAY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;
import static io.tocsin.record.SettingsCodec.map;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.tocsin.evaluate.ResumePoint;
import io.tocsin.model.Reading;
import io.tocsin.platform.json.Required;
import io.tocsin.tracking.json.StoredAlertJson;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The JSON of a {@link RecordingEntry.Detail} without its settings and readings. All from {@code startedAt} on is null without a {@link ResumePoint}. */
@JsonInclude(NON_NULL)
record DetailJson(
        @Required Map<String, String> quarantined,
        @Required boolean whole,
        Instant startedAt,
        Boolean expiry,
        List<TimesJson> sources,
        List<String> alerts) {
    private static final StoredAlertJson STORED = new StoredAlertJson();

    @JsonFormat(shape = ARRAY)
    record TimesJson(
            String name,
            long lastSeen,
            Long shownLastSeen,
            long graceUntil,
            boolean silent,
            long silentSince,
            boolean heard,
            Map<String, String> labels) {
        static TimesJson of(ResumePoint.SourceTimes one) {
            return new TimesJson(
                    one.name(),
                    one.lastSeen(),
                    one.shownLastSeen(),
                    one.graceUntil(),
                    one.silent(),
                    one.silentSince(),
                    one.heard(),
                    new TreeMap<>(one.labels()));
        }

        ResumePoint.SourceTimes times() {
            return new ResumePoint.SourceTimes(
                    name, lastSeen, shownLastSeen, graceUntil, silent, silentSince, heard, labels);
        }
    }

    static DetailJson of(RecordingEntry.Detail detail) {
        Map<String, String> quarantined = new TreeMap<>(detail.quarantined());
        ResumePoint resume = detail.resume();
        return resume == null
                ? new DetailJson(quarantined, detail.whole(), null, null, null, null)
                : new DetailJson(
                        quarantined,
                        detail.whole(),
                        resume.startedAt(),
                        resume.expiryEnabled(),
                        map(resume.sources(), TimesJson::of),
                        map(resume.alerts(), one -> Redaction.alert(one, STORED.alert(one))));
    }

    RecordingEntry.Detail detail(RecordedSettings settings, List<Reading> readings) {
        ResumePoint resume = startedAt == null
                ? null
                : new ResumePoint(
                        startedAt,
                        expiry,
                        readings,
                        map(sources, TimesJson::times),
                        map(alerts, (String one) -> STORED.alert(one)));
        return new RecordingEntry.Detail(settings, quarantined, resume, whole);
    }
}
