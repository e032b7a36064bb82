package io.tocsin.record;

import io.tocsin.model.LabelMatcher;
import io.tocsin.model.Silence;
import io.tocsin.model.Takeover;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.PersonWays;
import io.tocsin.oncall.Recipients;
import io.tocsin.oncall.service.OnCallJson;
import io.tocsin.silence.MaintenanceSettings;
import io.tocsin.silence.SilenceIndex;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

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
        JsonObject json = new JsonObject();
        if (!next.ruleHash().equals(last.ruleHash())) {
            json.put("rule_hash", next.ruleHash());
            if (ruleFiles.putIfAbsent(next.ruleHash(), Map.of()) == null) {
                json.put("rule_files", new JsonObject(new TreeMap<>(next.ruleFiles())));
            }
        }
        if (next.silences() != last.silences()) {
            json.put("silences", difference(last.silences(), next.silences()));
        }
        if (next.recipients() != last.recipients()) {
            json.put("recipients", json(next.recipients()));
        }
        if (!next.outputs().equals(last.outputs())) {
            json.put("outputs", next.outputs());
        }
        last = next;
        return json.encode();
    }

    RecordedSettings read(String text) {
        JsonObject json = new JsonObject(text);
        String hash = json.getString("rule_hash", last.ruleHash());
        if (json.containsKey("rule_files")) {
            ruleFiles.put(hash, texts(json.getJsonObject("rule_files")));
        }
        last = new RecordedSettings(
                hash,
                ruleFiles.get(hash),
                json.containsKey("silences")
                        ? changed(last.silences(), json.getJsonObject("silences"))
                        : last.silences(),
                json.containsKey("recipients") ? recipients(json.getJsonObject("recipients")) : last.recipients(),
                json.getString("outputs", last.outputs()));
        return last;
    }

    private static JsonObject difference(SilenceIndex before, SilenceIndex after) {
        Map<String, Silence> gone = new HashMap<>();
        before.silences().forEach(one -> gone.put(one.id(), one));
        JsonArray added = new JsonArray();
        for (Silence one : after.silences()) {
            if (!one.equals(gone.remove(one.id()))) {
                added.add(json(one));
            }
        }
        return JsonObject.of(
                "added", added,
                "removed", array(gone.keySet(), id -> id),
                "windows", array(after.windows(), SettingsCodec::json));
    }

    private static SilenceIndex changed(SilenceIndex before, JsonObject json) {
        return before.with(objects(json.getJsonArray("added"), SettingsCodec::silence), names(json, "removed"))
                .withWindows(objects(json.getJsonArray("windows"), SettingsCodec::window));
    }

    private static JsonObject json(Silence silence) {
        JsonObject json = new JsonObject()
                .put("id", silence.id())
                .put("matchers", array(silence.matchers(), SettingsCodec::json))
                .put("starts_at", silence.startsAt().toString())
                .put("ends_at", silence.endsAt().toString())
                .put("created_by", silence.createdBy())
                .put("comment", silence.comment())
                .put("updated_at", silence.updatedAt().toString());
        if (!silence.createdAt().equals(silence.updatedAt())) {
            json.put("created_at", silence.createdAt().toString());
        }
        return silence.accountMatchers().isEmpty()
                ? json
                : json.put("account", JsonObject.of("matchers", array(silence.accountMatchers(), SettingsCodec::json)));
    }

    private static Silence silence(JsonObject json) {
        return new Silence(
                json.getString("id"),
                matchers(json),
                instant(json, "starts_at"),
                instant(json, "ends_at"),
                json.getString("created_by"),
                json.getString("comment"),
                instant(json, "updated_at"),
                json.containsKey("account") ? matchers(json.getJsonObject("account")) : List.of(),
                instant(json, json.containsKey("created_at") ? "created_at" : "updated_at"),
                null);
    }

    private static JsonObject json(LabelMatcher matcher) {
        return JsonObject.of(
                "name",
                matcher.name(),
                "value",
                matcher.value(),
                "regex",
                matcher.isRegex(),
                "equal",
                matcher.isEqual());
    }

    private static List<LabelMatcher> matchers(JsonObject json) {
        return objects(
                json.getJsonArray("matchers"),
                one -> new LabelMatcher(
                        one.getString("name"),
                        one.getString("value"),
                        one.getBoolean("regex"),
                        one.getBoolean("equal")));
    }

    private static JsonObject json(MaintenanceSettings window) {
        return new JsonObject()
                .put("name", window.name())
                .put("days", array(new TreeSet<>(window.days()), DayOfWeek::name))
                .put("holidays", window.holidays() == null ? null : OnCallJson.write(window.holidays()))
                .put("from", window.from().toString())
                .put("to", window.to().toString())
                .put("zone", window.zone().getId())
                .put("matchers", array(window.matchers(), SettingsCodec::json))
                .put("comment", window.comment());
    }

    private static MaintenanceSettings window(JsonObject json) {
        return new MaintenanceSettings(
                json.getString("name"),
                names(json, "days").stream().map(DayOfWeek::valueOf).collect(Collectors.toSet()),
                LocalTime.parse(json.getString("from")),
                LocalTime.parse(json.getString("to")),
                ZoneId.of(json.getString("zone")),
                matchers(json),
                json.getString("comment"),
                json.getValue("holidays") == null ? null : OnCallJson.dates(json.getJsonArray("holidays")));
    }

    private static JsonObject json(Recipients recipients) {
        JsonObject failing = new JsonObject();
        recipients.failingContacts().forEach((person, contacts) -> {
            List<Contact> all = List.copyOf(contacts.keySet());
            failing.put(
                    person,
                    JsonObject.of(
                            "contacts", OnCallJson.write(all),
                            "no_device", array(all, one -> PersonWays.NO_DEVICE.equals(contacts.get(one)))));
        });
        return JsonObject.of(
                "receivers", array(new TreeSet<>(recipients.receivers()), name -> name),
                "oncall", OnCallJson.write(recipients.settings()),
                "overrides", array(recipients.takeovers(), SettingsCodec::json),
                "absences", array(recipients.timeOff().absences(), OnCallJson::write),
                "failing", failing);
    }

    private static Recipients recipients(JsonObject json) {
        Map<String, Map<Contact, String>> failing = new HashMap<>();
        json.getJsonObject("failing").forEach(person -> {
            JsonObject written = (JsonObject) person.getValue();
            Map<Contact, String> reasons = new LinkedHashMap<>();
            List<Contact> contacts = OnCallJson.contacts(written.getJsonArray("contacts"));
            for (int i = 0; i < contacts.size(); i++) {
                reasons.put(
                        contacts.get(i),
                        written.getJsonArray("no_device").getBoolean(i) ? PersonWays.NO_DEVICE : FAILS);
            }
            failing.put(person.getKey(), reasons);
        });
        return new Recipients(
                Set.copyOf(names(json, "receivers")),
                OnCallJson.read(json.getJsonObject("oncall")),
                objects(json.getJsonArray("overrides"), SettingsCodec::override),
                failing,
                OnCallJson.absences(json.getJsonArray("absences")));
    }

    private static JsonObject json(Takeover override) {
        return new JsonObject()
                .put("id", override.id())
                .put("rota", override.rota())
                .put("person", override.person())
                .put("starts_at", override.startsAt().toString())
                .put("ends_at", override.endsAt().toString())
                .put("created_by", override.createdBy())
                .put("updated_at", override.updatedAt().toString());
    }

    private static Takeover override(JsonObject json) {
        return new Takeover(
                json.getString("id"),
                json.getString("rota"),
                json.getString("person"),
                instant(json, "starts_at"),
                instant(json, "ends_at"),
                json.getString("created_by"),
                instant(json, "updated_at"));
    }

    /** The fields of an object whose values are texts. */
    static Map<String, String> texts(JsonObject json) {
        Map<String, String> texts = new HashMap<>();
        json.forEach(field -> texts.put(field.getKey(), (String) field.getValue()));
        return texts;
    }

    private static Instant instant(JsonObject json, String field) {
        return Instant.parse(json.getString(field));
    }

    private static List<String> names(JsonObject json, String field) {
        return json.getJsonArray(field).stream().map(String.class::cast).toList();
    }

    private static <T> JsonArray array(Collection<T> items, Function<T, Object> json) {
        return new JsonArray(items.stream().map(json).toList());
    }

    private static <T> List<T> objects(JsonArray array, Function<JsonObject, T> item) {
        return array.stream().map(one -> item.apply((JsonObject) one)).toList();
    }
}
