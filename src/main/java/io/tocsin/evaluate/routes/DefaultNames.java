package io.tocsin.evaluate.routes;

import io.tocsin.oncall.DefaultRoute;
import io.tocsin.oncall.Recipients;
import java.util.List;

/** What the names in the default routes and escalations mean, for the packages that run rules and know no configuration. */
public final class DefaultNames {
    /** The person after the one on call in the default rota. */
    public static final String NEXT_OF_ROTA = nextOf(DefaultRoute.ROTA);

    /** What a route to {@code slack} also stood for, before the key {@code alerts} had rules of its own. */
    public static final List<String> FORMERLY_SLACK = List.of("slack", DefaultRoute.WITH_WARNINGS);

    /** The same for {@code pagerduty}, which stood for the rota too. */
    public static final List<String> FORMERLY_PAGERDUTY =
            List.of("pagerduty", DefaultRoute.CRITICAL_ONLY, DefaultRoute.ROTA);

    private DefaultNames() {}

    /** The name of the person after the one on call in a rota. */
    public static String nextOf(String rota) {
        return rota + Recipients.NEXT;
    }

    /** See {@link DefaultRoute#isSelector}. */
    public static boolean isSelector(String name) {
        return DefaultRoute.isSelector(name);
    }

    /** Whether the default routes or the default escalation have this name. */
    public static boolean isDefault(String name) {
        return isReceiver(name)
                || List.of(DefaultRoute.ROTA, NEXT_OF_ROTA, "manager").contains(name);
    }

    /** Whether every scenario has a receiver of this name, as the default rules name it. */
    public static boolean isReceiver(String name) {
        return DefaultRoute.NAMES.contains(name);
    }
}
