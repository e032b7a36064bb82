package io.tocsin.sources;

import io.tocsin.model.Alert;
import io.tocsin.model.Route;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Text;
import java.time.Duration;

/**
 * Names and recognizes the alerts that incoming webhooks raise.
 */
public final class WebhookAlert {
    /** Stands in the place of a rule under each of these alerts. */
    public static final RuleRef RULE = new RuleRef("a service has posted to a webhook", "(built in)", 0);

    /** The label with the name of the webhook. */
    public static final String LABEL = "webhook";

    /** The type of the warning about refused bodies. Its subject is the name of the webhook. */
    public static final String REFUSED = "refused_webhook_body";

    /** The entry of the context that has {@link WebhookMessage.Content#group}. */
    public static final String GROUP = "group";

    private static final String UNCONFIRMED = ", and nothing has confirmed a repair";

    private WebhookAlert() {}

    /** The type of the alerts of a webhook. With its prefix, no name gives a type that Tocsin or a default rule treats specially. */
    public static String type(String webhook) {
        return "webhook_" + webhook;
    }

    /** Whether a webhook has raised an alert. Its type does not tell, as an alert of Prometheus may have any. */
    public static boolean is(Alert alert) {
        return alert.symptom().rules().contains(RULE);
    }

    /**
     * What the alerts of a group share beside type and cluster. All alerts of a webhook have one type, so the group that it has read from
     * the body counts, unless the route has one.
     *
     * @param ofRoute as {@link Route#group}
     */
    public static String group(Alert alert, String ofRoute) {
        return ofRoute.isEmpty() && is(alert) && alert.symptom().context().get(GROUP) instanceof String own
                ? "(" + own + ")"
                : ofRoute;
    }

    /** Why an alert has ended whose sender has sent no end in this time. */
    public static String unconfirmedAfter(Duration waited) {
        return "no end has come within " + Text.duration(waited) + UNCONFIRMED;
    }
}
