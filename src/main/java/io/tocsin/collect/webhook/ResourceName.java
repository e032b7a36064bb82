package io.tocsin.collect.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Takes the name of a cloud's resource apart, as a body has the code of its region, or its subscription, nowhere else. */
final class ResourceName {
    private static final Pattern OF_AWS = Pattern.compile("arn:([a-z-]++):[^:]++:([a-z0-9-]*+):");
    private static final Pattern OF_AZURE = Pattern.compile("(?i)/subscriptions/([^/]++)");

    /** The host of the console of AWS, by partition. */
    private static final Map<String, String> CONSOLES = Map.of(
            "aws", "console.aws.amazon.com",
            "aws-cn", "console.amazonaws.cn",
            "aws-us-gov", "console.amazonaws-us-gov.com");

    private ResourceName() {}

    /** {@code {region, console}} of an ARN, {@code {subscription}} of an id of Azure, and a missing node for any other text. */
    static JsonNode parts(String text) {
        Matcher aws = OF_AWS.matcher(text);
        if (aws.lookingAt()) {
            return JsonNodeFactory.instance
                    .objectNode()
                    .put("region", aws.group(2))
                    .put("console", CONSOLES.get(aws.group(1)));
        }
        Matcher azure = OF_AZURE.matcher(text);
        return azure.lookingAt()
                ? JsonNodeFactory.instance.objectNode().put("subscription", azure.group(1))
                : MissingNode.getInstance();
    }
}
