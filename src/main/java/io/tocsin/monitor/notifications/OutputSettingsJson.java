package io.tocsin.monitor.notifications;

import static com.fasterxml.jackson.annotation.JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.tocsin.monitor.plan.RemovedReceiver;
import io.tocsin.monitor.recovery.RecoveryAction;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.platform.json.OrEmpty;
import io.tocsin.platform.json.Required;
import io.tocsin.store.outbox.ChangeFilter;
import io.tocsin.store.outbox.DeliveryTraits;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** {@link OutputSettings} in a recording. The program or host that a recovery action calls is left out. */
public final class OutputSettingsJson {
    private OutputSettingsJson() {}

    private record Json(
            Map<String, ActionJson> recovery,
            Set<String> updating,
            Set<String> incidents,
            Map<String, RemovedReceiver> removed,
            @OrEmpty Map<String, TraitsJson> traits) {}

    private record ActionJson(
            String text,
            List<String> nodes,
            @Required @JsonProperty("timeout_ms") Duration timeout,
            @Required boolean dryRun) {}

    /** @param filter null for one of a later release */
    private record TraitsJson(
            @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)
            ChangeFilter filter,

            boolean digests,
            boolean sendResolved) {}

    /** The JSON of some settings. */
    public static String write(OutputSettings outputs) {
        Map<String, ActionJson> recovery = new LinkedHashMap<>();
        outputs.recovery()
                .forEach((name, one) ->
                        recovery.put(name, new ActionJson(one.text(), one.nodes(), one.timeout(), one.dryRun())));
        Map<String, TraitsJson> traits = new LinkedHashMap<>();
        outputs.traits()
                .forEach((name, one) ->
                        traits.put(name, new TraitsJson(one.filter(), one.digests(), one.sendResolved())));
        return JsonBinder.encode(new Json(
                recovery, outputs.updatingReceivers(), outputs.incidentReceivers(), outputs.removed(), traits));
    }

    /**
     * What {@link #write} has written; each action has its name for a target. A receiver with a filter of a later release has the usual
     * traits.
     */
    public static OutputSettings read(String text) {
        Json json = JsonBinder.decode(text, Json.class);
        Map<String, RecoveryAction> recovery = new HashMap<>();
        json.recovery()
                .forEach((name, one) -> recovery.put(
                        name, new RecoveryAction(name, one.text(), name, one.nodes(), one.timeout(), one.dryRun())));
        Map<String, DeliveryTraits> traits = new HashMap<>();
        json.traits().forEach((name, one) -> {
            if (one.filter() != null) {
                traits.put(name, new DeliveryTraits(one.filter(), one.digests(), one.sendResolved()));
            }
        });
        return new OutputSettings(recovery, json.updating(), json.incidents(), json.removed(), traits);
    }
}
