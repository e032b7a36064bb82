package io.tocsin.notify.webpush;

import io.tocsin.notify.KindContext;
import io.tocsin.notify.NotificationText;
import io.tocsin.notify.NotifyPorts;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.RunningKind;
import io.tocsin.notify.WayService;
import io.tocsin.oncall.service.Ways;
import io.tocsin.platform.call.Deployments;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.StartFailure;
import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.store.DocumentKind;
import io.tocsin.tracking.Notification;
import java.util.List;
import java.util.Optional;

/** Push notifications, as the section {@code push} configures them. */
public final class WebPushKind implements WayService<PushWaySettings> {
    private static final String NAME = "push";

    /** The port at which the API asks about devices. Their routes are part of the API, as they depend on its accounts. */
    public static Port<PushDevices> devices(NotifyPorts ports) {
        return ports.ofKind(NAME, PushDevices.class);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Class<PushWaySettings> settingsClass() {
        return PushWaySettings.class;
    }

    @Override
    public Optional<WebPushSettings> read(ConfigSection root, String apiUrl) {
        ConfigSection section = root.section(NAME);
        WebPushSettings push = new WebPushSettings(section.value("contact"), section.list("services"));
        return section.<Boolean>value("enabled") ? Optional.of(push) : Optional.empty();
    }

    @Override
    public String preview(PushWaySettings settings, ReceiverServices services, Notification notification) {
        return NotificationText.preview(notification);
    }

    @Override
    public RunningKind<PushWaySettings> start(KindContext member) {
        return new Running(member);
    }

    private static final class Running implements RunningKind<PushWaySettings> {
        private final KindContext member;
        private final DeviceStore store;
        private volatile List<PushWaySettings> inForce = List.of();

        Running(KindContext member) {
            this.member = member;
            store = new DeviceStore(member.vertx(), member.store().documents(DocumentKind.PUSH));
        }

        @Override
        public Receiver create(PushWaySettings settings, ReceiverServices services) {
            return new WebPushReceiver(settings, services, store, member.ways());
        }

        /** The verticle runs while push is turned off too, so that devices can still be listed and removed. */
        @Override
        public void apply(List<PushWaySettings> receivers, ReceiverServices services, Deployments verticles)
                throws StartFailure {
            inForce = receivers;
            // what people do with their devices counts even where a report of a delivery would be overruled
            Ways ways = member.calls().people().ways().caller();
            verticles.keep(
                    NAME,
                    "always",
                    () -> new DeviceVerticle(
                            () -> inForce,
                            store,
                            member.clock(),
                            ways,
                            devices(member.calls().own())));
        }
    }
}
