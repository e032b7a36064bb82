package io.tocsin.notify.bus;

import io.tocsin.bus.Address;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.store.outbox.ChangeFilter;
import io.tocsin.store.outbox.DeliveryTraits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A receiver of type {@code bus}.
 *
 * @param name the name that rules route to
 * @param address where its consumer listens
 * @param link base address of Tocsin's page, for links to alerts; null for none
 * @param wording the title and text of messages
 */
public record BusSettings(String name, String address, String link, WordingSettings wording)
        implements ReceiverSettings {
    @Override
    public String type() {
        return BusKind.NAME;
    }

    /** No limit in practice, as the consumer sets the pace by its replies. */
    @Override
    public Rate rate() {
        return new Rate(10_000, Duration.ofSeconds(1));
    }

    @Override
    public String serverIdentity() {
        return type() + " " + address;
    }

    @Override
    public DeliveryTraits deliveryTraits() {
        return new DeliveryTraits(ChangeFilter.MESSAGES, false, wording.sendResolved());
    }

    @Override
    public List<Mistake> mistakes() {
        List<Mistake> mistakes = new ArrayList<>(ReceiverSettings.super.mistakes());
        if (address != null) {
            Address.mistakeForReceiver(address).ifPresent(what -> mistakes.add(new Mistake("address", 1, what)));
        }
        return mistakes;
    }
}
