package io.tocsin.notify.webhook;

import io.tocsin.notify.ReceiverSettings.Mistake;
import io.tocsin.platform.secret.Secret;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The second topic of a receiver at ntfy, to which its button posts. */
record AckTopic(Account account, Secret name) {
    /** ntfy allows 64 characters. Whoever guesses a short name can flood the topic. */
    private static final Pattern NAME = Pattern.compile("[\\w-]{16,64}");

    private static final Pattern ACTIONS = Pattern.compile("(?i)x-actions|actions?");
    private static final String AUTHORIZATION = "Authorization";

    /**
     * A server with the credentials for it. Topics with an equal account share a connection.
     *
     * @param server its address, without a slash at the end
     * @param header the value of {@code Authorization}; null for none
     * @param parameter {@code auth=…} from the receiver's address; null for none
     */
    record Account(String server, Secret header, Secret parameter) {
        /** The receiver's other headers are left out, as ntfy would take {@code Tags} or {@code Priority} for a filter. */
        Map<String, String> headers() {
            return header == null ? Map.of() : Map.of(AUTHORIZATION, header.reveal());
        }

        /** Where some topics are read, as lines of JSON. */
        Secret stream(Collection<Secret> topics, String query) {
            return Secret.of(server + "/"
                    + topics.stream().map(Secret::reveal).distinct().collect(Collectors.joining(",")) + "/json?" + query
                    + (parameter == null ? "" : "&" + parameter.reveal()));
        }
    }

    /** That of a receiver; empty if it has none. */
    static Optional<AckTopic> of(WebhookSettings settings) {
        return Optional.ofNullable(settings.button().ackTopic()).map(name -> of(settings, name));
    }

    /** A topic on the server of a receiver. */
    static AckTopic of(WebhookSettings settings, Secret name) {
        URI url = URI.create(settings.url().reveal().strip());
        String path = withoutSlash(url.getRawPath());
        String server =
                url.getScheme() + "://" + url.getRawAuthority() + path.substring(0, Math.max(0, path.lastIndexOf('/')));
        Secret parameter = Stream.of(
                        Objects.requireNonNullElse(url.getRawQuery(), "").split("&"))
                .filter(one -> one.startsWith("auth="))
                .findFirst()
                .map(Secret::of)
                .orElse(null);
        return new AckTopic(
                new Account(server, new MessageWriter(settings).constantHeader(AUTHORIZATION), parameter), name);
    }

    /**
     * Where a press is posted, without any credentials.
     *
     * @param server the address at which phones reach the server; null for that of the account
     */
    String address(String server) {
        return (server == null ? account.server : withoutSlash(server.strip())) + "/" + name.reveal();
    }

    private static String withoutSlash(String address) {
        return address.endsWith("/") ? address.substring(0, address.length() - 1) : address;
    }

    /** What is wrong with the keys of the button. The name of the topic is never quoted. */
    static List<Mistake> mistakes(WebhookSettings settings) {
        Secret name = settings.button().ackTopic();
        String phoneUrl = settings.button().phoneUrl();
        if (name == null) {
            return List.of();
        }
        if (!settings.isNtfy()) {
            return mistake("ack_topic", "needs preset: ntfy");
        }
        if (!NAME.matcher(name.reveal()).matches()) {
            return mistake(
                    "ack_topic",
                    "is not the name of a topic that nobody can guess; allowed: 16 to 64 letters, digits, - and _, without the server");
        }
        if (settings.url() != null
                && withoutSlash(settings.base().split("\\?", 2)[0]).endsWith("/" + name.reveal())) {
            return mistake("ack_topic", "is the topic of url; choose a second one, to which no phone subscribes");
        }
        if (settings.headers().keySet().stream().anyMatch(ACTIONS.asMatchPredicate())) {
            return mistake("ack_topic", "cannot add its button to your own header Actions; remove one of the two");
        }
        return phoneUrl != null && (phoneUrl.contains("?") || phoneUrl.contains("#"))
                ? mistake("phone_url", "has a ? or a #; write only the server, such as https://ntfy.example.org")
                : List.of();
    }

    private static List<Mistake> mistake(String key, String what) {
        return List.of(new Mistake(key, 1, what));
    }
}
