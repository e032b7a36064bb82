package io.tocsin.connect;

import io.tocsin.platform.settings.ConfigSection;
import io.tocsin.platform.settings.SettingPlace;
import io.tocsin.platform.settings.YamlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads {@code proxy}: the proxies for receivers, the watchdog and HTTP probes. What is not set there comes from the
 * variables that other programs read too.
 */
public final class ProxyReader {
    private static final String SECTION = "proxy";

    /** Keys with their variables; the first one that is set counts. */
    private static final Map<String, List<String>> VARIABLES = Map.of(
            "https", List.of("https_proxy", "HTTPS_PROXY"),
            "http", List.of("http_proxy", "HTTP_PROXY"),
            "no_proxy", List.of("no_proxy", "NO_PROXY"));

    private ProxyReader() {}

    /** Adds the variables as values of the keys that are not set. */
    public static void addVariables(YamlNode.Mapping root, Map<String, String> environment) {
        YamlNode written = root.get(SECTION);
        boolean empty = written == null || written instanceof YamlNode.Scalar leaf && leaf.text() == null;
        if (!empty && !(written instanceof YamlNode.Mapping)) {
            return; // reported when it is read
        }
        YamlNode.Mapping section = empty ? new YamlNode.Mapping(root.place(SECTION)) : (YamlNode.Mapping) written;
        VARIABLES.forEach((key, names) -> names.stream()
                .filter(name -> !environment.getOrDefault(name, "").isBlank())
                .findFirst()
                .filter(name -> section.get(key) == null && section.get(key + "_file") == null)
                .ifPresent(name -> {
                    SettingPlace place = SettingPlace.variable(name);
                    String value = environment.get(name);
                    section.entries().put(key, new YamlNode.Entry(place, new YamlNode.Scalar(place, value, value)));
                }));
        if (!section.entries().isEmpty()) {
            root.entries().put(SECTION, new YamlNode.Entry(root.place(SECTION), section));
        }
    }

    /** Reads the section {@code proxy}. An invalid host in {@code no_proxy} is a mistake, or only a warning if the environment names it. */
    public static ProxySettings read(ConfigSection section) {
        section.parsedBy("https", ProxyReader::proxy).parsedBy("http", ProxyReader::proxy);
        // the variable is written for other programs, which skip what they cannot read; the other hosts must count
        boolean shared = section.place("no_proxy").source() == SettingPlace.Source.ENVIRONMENT;
        List<String> direct = new ArrayList<>();
        // it is also written with blanks
        section.list("no_proxy").stream()
                .flatMap(text -> Stream.of(text.split("\\s+")))
                .forEach(host -> {
                    String why = ProxySettings.problem(host).orElse(null);
                    if (why == null) {
                        direct.add(host);
                    } else if (shared) {
                        section.warning("no_proxy", why + "; it is skipped");
                    } else {
                        section.problem("no_proxy", why);
                    }
                });
        ProxySettings proxies = section.with("direct", direct).build(ProxySettings.class);
        section.show("https", proxies.https());
        section.show("http", proxies.http());
        return proxies;
    }

    /** Null for {@code none}. */
    private static ProxySettings.Proxy proxy(String text) {
        return text.equals("none") ? null : ProxySettings.Proxy.parse(text);
    }
}
