package io.tocsin.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DigestTest {
    private static Notification notification(String node, Severity severity, AlertState state, ChangeKind change) {
        return SampleNotifications.notification("slack", SampleNotifications.alert(node, severity, state, 2), change);
    }

    private final Digest digest = new Digest(
            List.of(
                    notification("over", Severity.CRITICAL, AlertState.RESOLVED, ChangeKind.RESOLVED),
                    notification("warns", Severity.WARNING, AlertState.FIRING, ChangeKind.FIRED),
                    notification("answered", Severity.CRITICAL, AlertState.ACKNOWLEDGED, ChangeKind.ACKNOWLEDGED),
                    notification("burns", Severity.CRITICAL, AlertState.FIRING, ChangeKind.FIRED)),
            SampleNotifications.T0.plusSeconds(200));

    @Test
    void unacknowledgedAlertsComeFirstAndResolvedOnesLast() {
        assertThat(digest.notifications())
                .extracting(one -> one.alert().node())
                .containsExactly("burns", "answered", "warns", "over");
    }

    @Test
    void changesAreCountedBySeverity() {
        assertThat(digest.counts())
                .containsExactly(
                        "2 fired: 1 critical, 1 warning", "1 critical alert acknowledged", "1 critical alert resolved");
        assertThat(digest.countsBelowTitle()).isEqualTo(digest.counts());
    }

    @Test
    void countsDoNotRepeatATitleThatOnlyCounts() {
        Digest fired = ofTwo(AlertState.FIRING, ChangeKind.FIRED);
        Digest resolved = ofTwo(AlertState.RESOLVED, ChangeKind.RESOLVED);
        assertThat(fired.title(ZoneOffset.UTC)).startsWith("2 alerts, first n");
        assertThat(resolved.title(ZoneOffset.UTC)).isEqualTo("2 alerts resolved");
        assertThat(fired.countsBelowTitle()).containsExactly("2 warnings fired");
        assertThat(resolved.countsBelowTitle()).isEmpty();
        assertThat(ofTwo(AlertState.FIRING, ChangeKind.ESCALATED).countsBelowTitle())
                .containsExactly("2 warnings escalated");
    }

    private static Digest ofTwo(AlertState state, ChangeKind change) {
        return new Digest(
                Stream.of("n1", "n2")
                        .map(node -> notification(node, Severity.WARNING, state, change))
                        .toList(),
                SampleNotifications.T0);
    }

    private static List<String> titles(String message, String... labels) {
        List<Notification> all = Stream.of(labels)
                .map(one -> SampleNotifications.ofPrometheus("Broken", message, one))
                .toList();
        return new Digest(all, SampleNotifications.T0)
                .lines(ZoneOffset.UTC).stream().map(Digest.Line::title).toList();
    }

    @Test
    void equalTitlesGetTheFewestLabelsThatDistinguishThem() {
        assertThat(SampleNotifications.crashingPods().lines(ZoneOffset.UTC))
                .extracting(Digest.Line::title)
                .containsExactlyInAnyOrderElementsOf(SampleNotifications.crashingPodTitles());
        assertThat(titles("Too slow", "env=prod region=eu", "env=prod region=us", "env=test region=eu"))
                .containsExactlyInAnyOrder(
                        "Too slow, env prod, region eu",
                        "Too slow, env prod, region us",
                        "Too slow, env test, region eu");
        assertThat(titles("Too slow", "pod=a uid=1", "pod=a uid=2", "pod=b uid=3"))
                .containsExactlyInAnyOrder("Too slow: a, uid 1", "Too slow: a, uid 2", "Too slow: b");
    }

    @Test
    void longValuesShowThePartThatDiffers() {
        String same = "name=" + "🚨x".repeat(500);
        assertThat(titles("Too slow", same + "first" + same, same + "second" + same, same + "first" + "other"))
                .doesNotHaveDuplicates()
                .allSatisfy(title -> assertThat(title).hasSizeLessThan(200));
    }

    @Test
    void summaryThatIsTooLongForAHeadlineFollowsTheName() {
        assertThat(titles("The pod restarts " + "again and ".repeat(30), "pod=a"))
                .singleElement()
                .asString()
                .startsWith("Broken: a (The pod restarts again and ")
                .endsWith("…)");
    }

    @Test
    void ageEndsWithTheAlert() {
        assertThat(digest.age(digest.notifications().get(0).alert())).isEqualTo("3m20s");
        assertThat(digest.age(digest.notifications().get(3).alert())).isEqualTo("5m");
    }
}
