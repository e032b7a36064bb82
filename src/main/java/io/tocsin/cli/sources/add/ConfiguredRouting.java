package io.tocsin.cli.sources.add;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.run.check.ReferenceCheck;
import io.tocsin.config.ConfiguredNodes;
import io.tocsin.config.LoadedConfig;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.routes.RowSettings;
import io.tocsin.model.Severity;
import io.tocsin.monitor.simulate.AssumedAlert;
import io.tocsin.monitor.simulate.ClusterSketch;
import io.tocsin.monitor.simulate.RoutePreview;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.log.LogSettings;
import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.OnCallSettings.Rota;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.oncall.Recipients;
import io.tocsin.oncall.StoredWays;
import io.tocsin.oncall.service.StoredRotas;
import io.tocsin.silence.SilenceIndex;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Whom a configuration notifies, if it goes into force now. Its rotas go on from the running shifts in the store, as they do at a
 * reload or a start. People have the contact methods that they have chosen and that work. Overrides and absences are left out, and so
 * are silences, which would hide a delay.
 */
final class ConfiguredRouting {
    private final LoadedConfig config;
    private final StoredRotas stored;

    /** By person; null if the store cannot be read, so that the contact methods count as they are written. */
    private final Map<String, StoredWays> ways;

    private final Instant now;
    private final OnCall member;
    private final Recipients configured;

    private ConfiguredRouting(
            LoadedConfig config, OnCallSettings onCall, StoredRotas stored, Map<String, StoredWays> ways, Instant now) {
        this.config = config;
        this.stored = stored;
        this.ways = ways;
        this.now = now;
        Map<String, Rota> rotas = new LinkedHashMap<>(onCall.rotas());
        rotas.replaceAll((name, rota) -> stored.continued(rota, now));
        this.configured =
                new Recipients(ReferenceCheck.recipients(config).receivers(), onCall.withRotas(rotas), List.of());
        this.member = new OnCall(configured.receivers(), configured.settings());
        member.replaceWays(ways == null ? Map.of() : ways);
    }

    static ConfiguredRouting of(LoadedConfig config, StoredOnCall stored, Instant now) {
        return new ConfiguredRouting(
                config, config.settings().onCall(), stored.rotas(), stored.ways(), now.truncatedTo(ChronoUnit.SECONDS));
    }

    /** That of another configuration, with the same store. */
    ConfiguredRouting under(LoadedConfig other) {
        return new ConfiguredRouting(other, other.settings().onCall(), stored, ways, now);
    }

    /** The same with other people or rotas. */
    ConfiguredRouting with(OnCallSettings onCall) {
        return new ConfiguredRouting(config, onCall, stored, ways, now);
    }

    /** The same as it is without a store, where the rotas count as they are written. */
    ConfiguredRouting asWritten() {
        return new ConfiguredRouting(config, onCall(), new StoredRotas(null), null, now);
    }

    LoadedConfig config() {
        return config;
    }

    /** As it is written. */
    OnCallSettings onCall() {
        return config.settings().onCall();
    }

    /** With the contact methods that a member would use. */
    Recipients recipients() {
        return ways == null ? configured : member.get();
    }

    /** With the contact methods of the file, whatever people have chosen. This says to whom a receiver belongs. */
    Recipients configured() {
        return configured;
    }

    /** What is stored under the name of a person, who need not be configured. */
    StoredWays storedWays(String person) {
        return ways == null ? StoredWays.NONE : ways.getOrDefault(person, StoredWays.NONE);
    }

    /** The hours in which a person gets no test page. */
    QuietHours night(String person) {
        return member.night(person);
    }

    Instant now() {
        return now;
    }

    RowSettings rowSettings() {
        return RowSettings.in(config.settings().rules().zone()).under(onCall());
    }

    /** The names of the rotas that list a person. */
    List<String> rotasOf(String person) {
        return onCall().rotas().values().stream()
                .filter(rota -> rota.members().contains(person))
                .map(Rota::name)
                .toList();
    }

    /** What {@code route test} answers for an alert without labels. Runs the rules, so it blocks. */
    JsonNode route(RuleSet rules, Severity severity, Instant at) {
        AssumedAlert alert =
                AssumedAlert.of(List.of("severity=" + severity.wire()), ConfiguredNodes.mapping(config.settings()));
        RoutePreview.Setup setup = new RoutePreview.Setup(
                recipients(), SilenceIndex.NONE, config.settings().rules().zone(), Map.of(), null);
        try {
            return Json.parse(RoutePreview.of(rules, setup, ClusterSketch.choose(List.of(), alert), alert, at)
                    .encode());
        } catch (JsonProcessingException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** The names of the receivers that only write to the log. */
    Set<String> logs() {
        return config.settings().receivers().stream()
                .filter(LogSettings.class::isInstance)
                .map(ReceiverSettings::name)
                .collect(Collectors.toSet());
    }

    /** The notifications in an answer of {@code route test}, without those that only go to a log. */
    List<Page> pages(JsonNode route) {
        Set<String> logs = logs();
        return Page.in(route).stream()
                .filter(page -> !logs.contains(page.receiver()))
                .toList();
    }
}
