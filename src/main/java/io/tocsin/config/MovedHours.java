package io.tocsin.config;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.oncall.TimeZones;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.KindKeys;
import io.tocsin.platform.settings.YamlNode;
import io.tocsin.store.DocumentKind;
import io.tocsin.store.DocumentStore;
import io.tocsin.store.Store;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The hours that an upgrade moves from UTC to {@code time_zone}. Before 0.5.0, hours without a zone followed that key only with
 * {@code defaults: 3} or higher.
 *
 * @param zone the zone that they are in now; null if none can have moved
 * @param keys the maintenance windows and rotas that name no zone, such as {@code maintenance.backup}
 */
public record MovedHours(ZoneId zone, List<String> keys) {
    private static final MovedHours NONE = new MovedHours(null, List.of());

    private static final Logger LOG = LoggerFactory.getLogger(MovedHours.class);
    private static final DocumentKind NOTICES = DocumentKind.of("upgrade_notice", "notice about an upgrade");
    private static final String NOTICE = "moved hours";
    private static final int FIRST_IN_TIME_ZONE = 3;
    private static final int PRESENT_SET = 4;

    /** Reads the key {@code defaults}, which has no other effect, and says that it can go. */
    static MovedHours read(ConfigSection root, ConfigSection rules, TimeZones zones) {
        Integer defaults = root.has("defaults") ? root.value("defaults") : null;
        if (defaults != null) {
            String changed = defaults < PRESENT_SET ? ", which changes who is paged (see the upgrade steps)" : "";
            root.warning("defaults", "has no effect, as there is only one set of defaults" + changed + "; remove it");
        }
        if (defaults != null && defaults >= FIRST_IN_TIME_ZONE
                || rules.has("zone")
                || zones.rules().normalized().equals(ZoneOffset.UTC)) {
            return NONE;
        }
        List<String> keys = new ArrayList<>(withoutZone("maintenance.", root.node("maintenance")));
        if (root.node("oncall") instanceof YamlNode.Mapping onCall && onCall.get("zone") == null) {
            keys.addAll(withoutZone("oncall.rotas.", onCall.get("rotas")));
        }
        return new MovedHours(zones.rules(), List.copyOf(keys));
    }

    private static List<String> withoutZone(String prefix, YamlNode section) {
        Map<String, YamlNode.Entry> entries = section instanceof YamlNode.Mapping all ? all.entries() : Map.of();
        return entries.entrySet().stream()
                .filter(one -> one.getValue().value() instanceof YamlNode.Mapping keys && keys.get("zone") == null)
                .map(one -> prefix + one.getKey())
                .toList();
    }

    /** Logs them, and those in rules and tables, at the first start on a store that an earlier release has used. Blocks. */
    public void announce(Store store, RuleSet rules) {
        DocumentStore notices = store.documents(NOTICES);
        if (notices.all().containsKey(NOTICE)) {
            return;
        }
        List<String> places =
                Stream.concat(keys.stream(), rules.placesWithHours().stream()).toList();
        if (zone != null && !places.isEmpty() && !store.clusters().isEmpty()) {
            LOG.warn(
                    LogFamily.ACTION,
                    "⚠️ the hours of {} are now in {}, your time_zone. Unless you had defaults: 3 or 4, they were in UTC;"
                            + " set rules.zone: UTC to move them back",
                    KindKeys.listed(places, " and "),
                    zone);
        }
        notices.update(NOTICE, any -> "given");
    }
}
