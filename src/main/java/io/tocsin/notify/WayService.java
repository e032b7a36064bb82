package io.tocsin.notify;

import io.tocsin.platform.settings.ConfigSection;
import java.util.Optional;

/**
 * A kind of receiver that reaches people directly, such as {@code phone}. It has one section of the configuration, from which a
 * receiver is derived for each person and contact method.
 *
 * @param <S> the settings of one contact method of one person
 */
public interface WayService<S extends WaySettings> extends ReceiverKind<S> {
    /**
     * Reads its section, and reports its problems there.
     *
     * @param root the top level of the configuration
     * @param apiUrl the URL of the API; null if it is not known yet
     * @return empty if the service is not configured or is turned off
     */
    Optional<? extends WayServiceSettings> read(ConfigSection root, String apiUrl);
}
