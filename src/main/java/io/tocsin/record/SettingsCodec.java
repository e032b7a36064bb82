package io.tocsin.record;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.oncall.Absence;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.PersonWays;
import io.tocsin.oncall.Recipients;
import io.tocsin.oncall.service.OnCallJson;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.platform.json.OrEmpty;
import io.tocsin.platform.json.Required;
import io.tocsin.recipients.RotaOverride;
import io.tocsin.silence.MaintenanceSettings;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Writes or reads the {@link RecordedSettings} of one file. Each is JSON with only what differs from the one before, as all clusters
 * share their settings and a new silence leaves the rest as it is.
 */
final class SettingsCodec {
    /** In place of the reason why a contact method fails, which may quote its address. */
    private static final String FAILS = "does not work";

    private final Map<String, Map<String, String>> ruleFiles = new HashMap<>();
    private RecordedSettings last = new RecordedSettings(null, Map.of(), SilenceIndex.NONE, null, null);

    String write(RecordedSettings next) {
        boolean otherRules = !next.ruleHash().equals(last.ruleHash());
        boolean newRules = otherRules && ruleFiles.putIfAbsent(next.ruleHash(), Map.of()) == null;
        Difference difference = new Difference(
                otherRules ? next.ruleHash() : null,
                newRules ? new TreeMap<>(next.ruleFiles()) : null,
                next.silences() == last.silences() ? null : SilenceChanges.between(last.silences(), next.silences()),
                next.recipients() == last.recipients() ? null : RecipientsJson.of(next.recipients()),
                next.outputs().equals(last.outputs()) ? null : next.outputs());
        last = next;
        return JsonBinder.encode(difference);
    }

    RecordedSettings read(String text) {
        Difference json = JsonBinder.decode(text, Difference.class);
        String hash = json.ruleHash() == null ? last.ruleHash() : json.ruleHash();
        if (json.ruleFiles() != null) {
            ruleFiles.put(hash, json.ruleFiles());
        }
        last = new RecordedSettings(
                hash,
                ruleFiles.get(hash),
                json.silences() == null ? last.silences() : json.silences().applyTo(last.silences()),
                json.recipients() == null
                        ? last.recipients()
                        : json.recipients().recipients(),
                json.outputs() == null ? last.outputs() : json.outputs());
        return last;
    }

    /** Each component is null if it has not changed. */
    @JsonInclude(NON_NULL)
    private record Difference(
            String ruleHash,
            Map<String, String> ruleFiles,
            SilenceChanges silences,
            RecipientsJson recipients,
            String outputs) {}

    /** The silences that have changed, the ids of those that are gone, and all maintenance windows. */
    private record SilenceChanges(List<SilenceJson> added, List<String> removed, List<WindowJson> windows) {
        static SilenceChanges between(SilenceIndex before, SilenceIndex after) {
            Map<String, Silence> gone = new HashMap<>();
            before.silences().forEach(one -> gone.put(one.id(), one));
            List<SilenceJson> added = new ArrayList<>();
            for (Silence one : after.silences()) {
                if (!one.equals(gone.remove(one.id()))) {
                    added.add(SilenceJson.of(one));
                }
            }
            return new SilenceChanges(added, List.copyOf(gone.keySet()), map(after.windows(), WindowJson::of));
        }

        SilenceIndex applyTo(SilenceIndex before) {
            return before.with(map(added, SilenceJson::silence), removed).withWindows(map(windows, WindowJson::window));
        }
    }

    /** @param createdAt null if it is {@code updatedAt} */
    private record SilenceJson(
            String id,
            List<MatcherJson> matchers,
            @Required Instant startsAt,
            @Required Instant endsAt,
            String createdBy,
            String comment,
            @Required Instant updatedAt,
            @JsonInclude(NON_NULL) Instant createdAt,
            @JsonInclude(NON_NULL) AccountJson account) {
        static SilenceJson of(Silence one) {
            return new SilenceJson(
                    one.id(),
                    map(one.matchers(), MatcherJson::of),
                    one.startsAt(),
                    one.endsAt(),
                    one.createdBy(),
                    one.comment(),
                    one.updatedAt(),
                    one.createdAt().equals(one.updatedAt()) ? null : one.createdAt(),
                    one.accountMatchers().isEmpty()
                            ? null
                            : new AccountJson(map(one.accountMatchers(), MatcherJson::of)));
        }

        Silence silence() {
            return new Silence(
                    id,
                    map(matchers, MatcherJson::matcher),
                    startsAt,
                    endsAt,
                    createdBy,
                    comment,
                    updatedAt,
                    account == null ? List.of() : map(account.matchers(), MatcherJson::matcher),
                    createdAt == null ? updatedAt : createdAt,
                    null);
        }
    }

    private record AccountJson(List<MatcherJson> matchers) {}

    private record MatcherJson(
            String name,
            String value,
            @Required boolean regex,
            @Required boolean equal) {
        static MatcherJson of(LabelMatcher one) {
            return new MatcherJson(one.name(), one.value(), one.isRegex(), one.isEqual());
        }

        LabelMatcher matcher() {
            return new LabelMatcher(name, value, regex, equal);
        }
    }

    private record WindowJson(
            String name,
            Set<DayOfWeek> days,
            Set<LocalDate> holidays,
            @Required LocalTime from,
            @Required LocalTime to,
            @Required ZoneId zone,
            List<MatcherJson> matchers,
            String comment) {
        static WindowJson of(MaintenanceSettings one) {
            return new WindowJson(
                    one.name(),
                    one.days(),
                    one.holidays(),
                    one.from(),
                    one.to(),
                    one.zone(),
                    map(one.matchers(), MatcherJson::of),
                    one.comment());
        }

        MaintenanceSettings window() {
            return new MaintenanceSettings(
                    name, days, from, to, zone, map(matchers, MatcherJson::matcher), comment, holidays);
        }
    }

    private record RecipientsJson(
            Set<String> receivers,
            OnCallJson oncall,
            List<RotaOverride> overrides,
            @OrEmpty List<Absence> absences,
            Map<String, FailingJson> failing) {
        static RecipientsJson of(Recipients recipients) {
            Map<String, FailingJson> failing = new LinkedHashMap<>();
            recipients.failingContacts().forEach((person, reasons) -> failing.put(person, FailingJson.of(reasons)));
            return new RecipientsJson(
                    new TreeSet<>(recipients.receivers()),
                    OnCallJson.of(recipients.settings()),
                    recipients.takeovers(),
                    recipients.timeOff().absences(),
                    failing);
        }

        Recipients recipients() {
            Map<String, Map<Contact, String>> reasons = new HashMap<>();
            failing.forEach((person, contacts) -> reasons.put(person, contacts.reasons()));
            return new Recipients(Set.copyOf(receivers), OnCallJson.settings(oncall), overrides, reasons, absences);
        }
    }

    /** The failing contact methods of a person, and for each whether it only lacks a device. */
    private record FailingJson(List<Contact> contacts, List<Boolean> noDevice) {
        static FailingJson of(Map<Contact, String> reasons) {
            return new FailingJson(List.copyOf(reasons.keySet()), map(reasons.values(), PersonWays.NO_DEVICE::equals));
        }

        Map<Contact, String> reasons() {
            Map<Contact, String> reasons = new LinkedHashMap<>();
            for (int i = 0; i < contacts.size(); i++) {
                reasons.put(contacts.get(i), noDevice.get(i) ? PersonWays.NO_DEVICE : FAILS);
            }
            return reasons;
        }
    }

    /** Converts each item, in their order. */
    static <T, R> List<R> map(Collection<T> items, Function<T, R> convert) {
        return items.stream().map(convert).toList();
    }
}
