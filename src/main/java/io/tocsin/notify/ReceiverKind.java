package io.tocsin.notify;

import io.tocsin.platform.settings.KindKeys;
import io.tocsin.tracking.Notification;
import java.net.URL;
import java.util.Objects;
import java.util.Optional;

/**
 * A kind of receiver: its keys, and what it runs on a member. Users configure it either as an entry of {@code receivers}, if it is a
 * {@link ReceiverType}, or as a service that reaches people, if it is a {@link WayService}. A kind has no state, as all appliances of
 * a process share it; the state of a member belongs to its {@link RunningKind}.
 *
 * @param <S> the settings of one receiver
 */
public interface ReceiverKind<S extends ReceiverSettings> {
    /** Its name in the configuration: the value of {@code type}, or the name of its section. */
    String name();

    /** The resource that declares its keys, by default {@code keys.yaml} in the folder of its class; see {@link KindKeys}. */
    default URL keys() {
        return Objects.requireNonNull(
                getClass().getResource("keys.yaml"), () -> "keys.yaml is missing beside " + getClass());
    }

    /** The class of its settings, which no other kind has. */
    Class<S> settingsClass();

    /** The route at which its service reports back. A verticle of the kind serves {@link KindContext#callback}. */
    default Optional<CallbackRoute> callback() {
        return Optional.empty();
    }

    /** Creates its state on a member. Called once at the start, also if no receiver of this kind is configured, so it must cost little. */
    RunningKind<S> start(KindContext member);

    /** The message about a notification, as {@link Receiver#preview} gives it. Needs no running appliance, and sends nothing. */
    String preview(S settings, ReceiverServices services, Notification notification);
}
