package io.tocsin.notify;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.KindKeys;
import io.tocsin.serve.HttpRoute;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The kinds of receiver that a build has.
 *
 * @param all in the order of the reference and of error messages
 */
public record ReceiverKinds(List<ReceiverKind<?>> all) {
    public ReceiverKinds {
        all = List.copyOf(all);
    }

    /** The values of {@code receivers.NAME.type}, in order, each with its kind. */
    public Map<String, ReceiverType<?>> types() {
        Map<String, ReceiverType<?>> types = new LinkedHashMap<>();
        for (ReceiverKind<?> kind : all) {
            if (kind instanceof ReceiverType<?> type) {
                types.put(type.name(), type);
            }
        }
        return types;
    }

    /** The settings of each {@link WayService} that is configured; see {@link WayService#read}. */
    public List<WayServiceSettings> readWayServices(ConfigSection root, String apiUrl) {
        List<WayServiceSettings> services = new ArrayList<>();
        for (ReceiverKind<?> kind : all) {
            if (kind instanceof WayService<?> service) {
                service.read(root, apiUrl).ifPresent(services::add);
            }
        }
        return services;
    }

    /**
     * The kind of a receiver.
     *
     * @throws IllegalArgumentException naming the config key, if a program has built settings of no known kind
     */
    public ReceiverKind<?> of(ReceiverSettings settings) {
        return all.stream()
                .filter(kind -> kind.settingsClass().isInstance(settings))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("receivers." + settings.name()
                        + ".type: no receiver of type " + settings.type() + "; allowed: "
                        + KindKeys.listed(List.copyOf(types().keySet()), " and ")));
    }

    /**
     * The signed HTTP routes of all kinds, for one server.
     *
     * @param registry counts refused requests
     * @param clock limits how often refusals are logged
     */
    public List<HttpRoute> routes(NotifyPorts ports, MeterRegistry registry, Clock clock) {
        return all.stream()
                .flatMap(kind -> kind.callback().stream()
                        .map(route -> new CallbackHandler(route, ports.callback(kind.name()), registry, clock).route()))
                .toList();
    }
}
