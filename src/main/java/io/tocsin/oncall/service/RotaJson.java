package io.tocsin.oncall.service;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tocsin.oncall.OnCallSettings.Cadence;
import io.tocsin.oncall.OnCallSettings.Former;
import io.tocsin.oncall.OnCallSettings.Hours;
import io.tocsin.oncall.OnCallSettings.Layer;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.Order;
import io.tocsin.platform.json.Required;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;

/**
 * A {@link Rota} as the store and recordings have it.
 *
 * @param former its state until {@code changedAt}; null if it has had no other
 */
@JsonInclude(NON_NULL)
public record RotaJson(String name, @Required ZoneId zone, List<LayerJson> layers, RotaJson former, Instant changedAt) {
    /** A layer. It has {@code length} or {@code monthly}, and {@code since}, {@code running} and {@code next} if its order is continued. */
    @JsonInclude(NON_NULL)
    record LayerJson(
            @JsonProperty("length_s") Duration length,
            @JsonUnwrapped Cadence.Monthly monthly,
            Instant since,
            List<String> running,
            Integer next,
            boolean byTurns,
            List<String> people,
            @Required LocalDateTime first,
            @Required boolean begins,
            List<Hours> hours) {
        static LayerJson of(Layer layer) {
            Order.Continued continued = layer.order() instanceof Order.Continued order ? order : null;
            return new LayerJson(
                    layer.every() instanceof Cadence.Fixed(Duration length) ? length : null,
                    layer.every() instanceof Cadence.Monthly monthly ? monthly : null,
                    continued == null ? null : continued.since(),
                    continued == null ? null : continued.running(),
                    continued == null ? null : continued.next(),
                    layer.order() != Order.Counted.BY_HANDOVERS,
                    layer.people(),
                    layer.first(),
                    layer.begins(),
                    layer.hours());
        }

        Layer layer() {
            Cadence every = monthly == null || monthly.months() == 0 ? new Cadence.Fixed(length) : monthly;
            Order counted = byTurns ? Order.Counted.BY_TURNS : Order.Counted.BY_HANDOVERS;
            return new Layer(
                    people,
                    first,
                    every,
                    begins,
                    hours,
                    since == null ? counted : new Order.Continued(since, running, next));
        }
    }

    /** A rota with its former states. */
    public static RotaJson of(Rota rota) {
        Former former = rota.former();
        return new RotaJson(
                rota.name(),
                rota.zone(),
                rota.layers().stream().map(LayerJson::of).toList(),
                former == null ? null : of(former.rota()),
                former == null ? null : former.until());
    }

    /** The rota that it stands for. */
    public Rota rota() {
        return new Rota(
                name,
                zone,
                layers.stream().map(LayerJson::layer).toList(),
                former == null ? null : new Former(former.rota(), changedAt));
    }
}
