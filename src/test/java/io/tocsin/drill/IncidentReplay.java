package io.tocsin.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.config.Settings;
import io.tocsin.config.reload.ReceiverNames;
import io.tocsin.drill.SiteReceivers.Message;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.model.Head;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.simulate.ClusterSimulator;
import io.tocsin.monitor.simulate.SimulatedOutbox;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.oncall.OnCall;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.store.outbox.ChangeFilter;
import io.tocsin.tracking.Notification;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Plays the readings of one incident through the default rules, on a simulated clock, to the {@link SiteReceivers}. */
final class IncidentReplay implements AutoCloseable {
    /** How long the person on call takes to press the button. */
    private static final Duration REACTION = Duration.ofSeconds(5);

    final SiteReceivers.Inbox inbox;

    /** What people have done, by its time. */
    final NavigableMap<Instant, String> story = new TreeMap<>();

    private final MonitorSettings settings;
    private final ClusterSimulator cluster;
    private final SimulatedOutbox outbox;
    private int answered;

    IncidentReplay(RuleSet rules, SiteReceivers receivers) {
        settings = monitorSettings(receivers.settings);
        cluster = new ClusterSimulator(rules);
        inbox = receivers.new Inbox();
        outbox = new SimulatedOutbox(inbox::send);
    }

    private static MonitorSettings monitorSettings(Settings all) {
        List<ReceiverSettings> receivers = all.receivers();
        return new MonitorSettings(
                new SessionSettings(
                        Head.DEFAULT_CLUSTER,
                        null,
                        all.telemetry().defaultTtl(),
                        Duration.ofHours(24),
                        new SeriesLimit(100_000),
                        ZoneOffset.UTC),
                new OnCall(ReceiverNames.of(receivers), all.onCall()).get(),
                TelemetrySettings.TIMING_WINDOW,
                Map.of(),
                SilenceIndex.NONE,
                new OutputSettings(
                        Map.of(),
                        ReceiverNames.of(receivers, ReceiverSettings::updatesInPlace),
                        ReceiverNames.of(receivers, ReceiverSettings::keepsIncidents),
                        Map.of(),
                        receivers.stream()
                                .collect(Collectors.toMap(ReceiverSettings::name, ReceiverSettings::deliveryTraits))));
    }

    /** @param acknowledges whether somebody presses the button of each message that makes a sound */
    void play(OrdinaryIncident incident, NavigableMap<Instant, List<Telemetry>> readings, boolean acknowledges) {
        incident.phases.values().stream()
                .filter(phase -> !phase.story().isEmpty())
                .forEach(phase -> tell(
                        phase.from(), phase.story() + (phase.written() == null ? "" : " (written, not recorded)")));
        cluster.open(settings, OrdinaryIncident.START);
        readings.forEach((now, batch) -> {
            for (Instant due = cluster.monitor().nextDue();
                    due != null && due.isBefore(now);
                    due = cluster.monitor().nextDue()) {
                cluster.monitor().advance(due);
                commit(due);
            }
            if (now.equals(incident.restart)) {
                tell(now, "Tocsin is restarted.");
                cluster.open(settings, now);
            }
            cluster.monitor().put(batch, now);
            commit(now);
            while (acknowledges
                    && answered < inbox.messages.size()
                    && !inbox.messages.get(answered).at().plus(REACTION).isAfter(now)) {
                answer(inbox.messages.get(answered++), now);
            }
        });
        assertThat(cluster.faults()).isEmpty();
    }

    void tell(Instant at, String what) {
        story.merge(at, what, (first, second) -> first + " " + second);
    }

    private void answer(Message message, Instant now) {
        if (message.service().equals(SiteReceivers.NTFY)
                && !message.how().equals("silent")
                && message.about().stream().anyMatch(ChangeFilter::asks)) {
            tell(now, "The person on call presses Acknowledge.");
            for (Notification one : message.about()) {
                cluster.monitor()
                        .execute(
                                new Command.Acknowledge(
                                        one.alertId(),
                                        "oncall",
                                        "",
                                        null,
                                        null,
                                        false,
                                        one.receiver(),
                                        false,
                                        now,
                                        one.createdAt()),
                                now);
                commit(now);
            }
        }
    }

    private void commit(Instant now) {
        outbox.commit(cluster.commit(), settings.outputs(), now);
        outbox.advance(now);
    }

    /** The story and the messages, with minutes and seconds since the fault. A text that a service shares with the one before stands once. */
    String transcript() {
        NavigableMap<Instant, StringBuilder> lines = new TreeMap<>();
        story.forEach((at, what) -> lines.put(at, new StringBuilder(time(at) + "  * " + what + "\n")));
        Message before = null;
        for (Message one : inbox.messages) {
            boolean isRepeated = before != null
                    && before.at().equals(one.at())
                    && withoutSign(before).equals(withoutSign(one));
            String text = isRepeated ? "the same" : one.text().strip().replace("\n", "\n" + " ".repeat(11));
            lines.computeIfAbsent(one.at(), at -> new StringBuilder())
                    .append(time(one.at()) + "  " + (one.service() + " " + one.how()).strip() + ": " + text + "\n");
            before = one;
        }
        return String.join("", lines.values());
    }

    private static String withoutSign(Message message) {
        return message.text().replaceFirst("^\\W+", "").strip();
    }

    private static String time(Instant at) {
        Duration since = Duration.between(OrdinaryIncident.BEGIN, at);
        return "%2d:%02d".formatted(since.toMinutes(), since.toSecondsPart());
    }

    @Override
    public void close() {
        inbox.close();
        cluster.close();
    }
}
