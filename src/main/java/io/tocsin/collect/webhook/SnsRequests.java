package io.tocsin.collect.webhook;

import io.tocsin.display.AlertLinks;
import io.tocsin.model.Text;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes what Amazon SNS posts about a subscription itself. Any webhook may stand behind a topic, so this is part of no preset. */
final class SnsRequests {
    /** What stands between the first word of a region and the top-level domain, which China and the European Sovereign Cloud have of their own. */
    private static final String AREA = "(?:-[a-z]{2,12}){1,2}-\\d{1,2}\\.amazonaws\\.";

    /** A region is spelt out, because anybody can have a bucket at {@code sns.s3.amazonaws.com}. */
    private static final Pattern OF_SNS =
            Pattern.compile("https://sns\\.(?:[a-z]{2}" + AREA + "com|cn" + AREA + "com\\.cn|eusc" + AREA + "eu)/");

    private SnsRequests() {}

    /**
     * The request for a confirmation; empty for any other body.
     *
     * @throws UnfitBodyException if its link leads elsewhere, or if it says that a subscription has ended, as no alarm will come then
     */
    static Optional<Meaning> in(JsonBody body) {
        String type = body.text("/Type");
        String topic = Text.clean(Text.cut(body.text("/TopicArn"), 400));
        if (topic != null && "UnsubscribeConfirmation".equals(type)) {
            throw new UnfitBodyException(
                    "SNS has ended the subscription to " + topic + ", so its alarms no longer arrive");
        }
        if (topic == null || !"SubscriptionConfirmation".equals(type)) {
            return Optional.empty();
        }
        String link = AlertLinks.web(body.text("/SubscribeURL"))
                .filter(url -> OF_SNS.matcher(url).lookingAt())
                .orElseThrow(() -> new UnfitBodyException("the link that confirms the subscription to " + topic
                        + " does not lead to https://sns.REGION.amazonaws.com/, or to the same in .eu or .com.cn"));
        return Optional.of(new Meaning.Subscription(topic, link));
    }
}
