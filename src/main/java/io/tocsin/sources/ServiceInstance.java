package io.tocsin.sources;

import io.tocsin.model.Head;

/**
 * Names the process of OpenTelemetry that has sent a reading, as in {@code shop/627cc493}. That is its service, and after the last slash
 * its {@code service.instance.id}. Most processes draw a new id at each start, so the name distinguishes no series. The monitor gives
 * each replica a number instead, which its successor inherits.
 */
public final class ServiceInstance {
    /** The info label with the name. */
    public static final String LABEL = "service_instance";

    /** The label with the number. The first replica has none, so a service with one process has plain series. */
    public static final String NUMBER = "service_replica";

    private ServiceInstance() {}

    /** The name of a process. */
    public static String name(String service, String id) {
        return service + '/' + id.replace('/', '_');
    }

    /** The name in a head; null if it has none. */
    public static String of(Head head) {
        String name = head.infoLabels().contains(LABEL) ? head.labels().get(LABEL) : null;
        return name == null || name.indexOf('/') < 0 ? null : name;
    }

    /** The service in a name. */
    public static String service(String name) {
        return name.substring(0, name.lastIndexOf('/'));
    }
}
