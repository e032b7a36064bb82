package io.tocsin.notify.phone;

import static io.tocsin.notify.SampleNotifications.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.notify.MessageLinks;
import io.tocsin.notify.NotificationText;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.tracking.ChangeKind;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The titles of alerts of Prometheus, and what a call makes of a title. */
class SpokenAlertsTest {
    /** @param labels with blanks between them; {@code KSM} stands for those of kube-state-metrics */
    private static Alert alert(String name, String node, String labels, String message) {
        Map<String, String> all = Stream.of(labels.replace("KSM", "job=kube-state-metrics instance=10.42.3.17:8080")
                        .split(" "))
                .map(label -> label.split("=", 2))
                .collect(Collectors.toMap(label -> label[0], label -> label[1]));
        return AlertBuilder.of(new AlertKey(all.getOrDefault("cluster", "default"), name, labels), T0)
                .node(node)
                .labels(all)
                .says(Severity.CRITICAL, message == null ? name : message)
                .context(Map.of("generator_url", "https://prometheus.example.org/graph"))
                .state(AlertState.FIRING)
                .alert();
    }

    private static String spoken(Alert... alerts) {
        return CallText.sentences(new Summary(alerts.length, alerts.length, List.of(alerts)), ZoneOffset.UTC);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KubePodCrashLooping | 10.42.3.17 | KSM cluster=prod namespace=shop pod=checkout-7d9f8b6c5-x2x4z container=app \
            | Pod is crash looping.: Pod shop/checkout-7d9f8b6c5-x2x4z (app) is in waiting state (reason: "CrashLoopBackOff"). \
            | Pod is crash looping: prod/shop/checkout-7d9f8b6c5-x2x4z | Pod is crash looping: prod, shop, checkout
            KubePodCrashLooping | 10.42.3.17 | KSM namespace=shop pod=cart-0 | \
            | KubePodCrashLooping: shop/cart-0 | Kube Pod Crash Looping: shop, cart-0
            KubePodCrashLooping | 10.42.3.17 | KSM namespace=mon pod=node-exporter-x2x4z uid=1 \
            | Kubernetes pod crash looping (instance 10.42.3.17:8080): Pod mon/node-exporter-x2x4z is crash looping \
            | Kubernetes pod crash looping: mon/node-exporter-x2x4z | Kubernetes pod crash looping: mon, node-exporter
            KubeDeploymentReplicasMismatch | 10.42.3.17 | KSM namespace=shop deployment=cart pod=kube-state-metrics-0 \
            | Replicas are missing. | Replicas are missing: shop/cart | Replicas are missing: shop, cart
            KubeQuotaExceeded | 10.42.3.17 | KSM namespace=shop service=kube-state-metrics resource=pods | Quota exceeded \
            | Quota exceeded: shop resource pods | Quota exceeded: shop resource pods
            KubeNodeNotReady | worker-2 | KSM | Node is not ready.: worker-2 has been unready for 15 minutes. \
            | Node is not ready: worker-2 | Node is not ready: worker-2
            HostOutOfDiskSpace | ip-10-0-3-17.eu-central-1.compute.internal | pod=node-exporter-x2x4z device=sda mountpoint=/var/lib \
            | Disk is almost full | Disk is almost full: ip-10-0-3-17.eu-central-1.compute.internal /var/lib \
            | Disk is almost full: ip-10-0-3-17 var, lib
            instance_down | web-1 | job=node team=shop | Instance web-1:9100 down: It has been down for 5 minutes. \
            | Instance web-1:9100 down | Instance web-1 down
            ReloadFailed | mon-1 | job=prometheus shard=3 | Prometheus: reload failed: See the log. \
            | Prometheus: reload failed: mon-1 shard 3 | Prometheus: reload failed: mon-1 shard 3
            TargetDown | | job=billing a=1 b=2 c=3 | Targets are unreachable | Targets are unreachable: billing \
            | Targets are unreachable: billing
            CPUThrottlingHigh | i-0a1b2c3d4e5f67890 | job=node | | CPUThrottlingHigh: i-0a1b2c3d4e5f67890 | CPU Throttling High
            """)
    void alertIsTitledAndSpokenWithItsSummaryAndWhatItIsAbout(
            String name, String node, String labels, String message, String title, String speech) {
        Alert alert = alert(name, node, labels, message);

        assertThat(NotificationText.headline(alert, ZoneOffset.UTC)).isEqualTo(title);
        assertThat(spoken(alert)).isEqualTo("Critical: " + speech + ".");
        assertThat(title
                        + NotificationText.lines(
                                SampleNotifications.notification("team", alert, ChangeKind.FIRED), ZoneOffset.UTC))
                .contains(name);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            https://shop.example.org:8443/health?a=1 is down         | shop.example.org is down
            volume pvc-3f2b8c1e-9d4a-4b7e-8f10-0123456789ab is full  | volume pvc is full
            no route to [2001:db8::1]:9100, since 13:28:05 UTC       | no route to, since 13:28:05 UTC
            image sha256:0123456789abcdef0123 of 10.0.0.7:5000 fails | image of 10.0.0.7 fails
            PostgreSQL: 2/3 up, I/O at 1.5 GiB/s, / is 91 % full     | PostgreSQL: 2/3 up, I/O at 1.5 GiB/s, / is 91 % full
            db-srv22 sent 1234567890123 bytes at 03:10               | db-srv22 sent 1234567890123 bytes at 03:10
            🔥 0123456789abcdef                                      | Odd Name
            """)
    void callLeavesOutOnlyWhatAVoiceCannotSay(String summary, String speech) {
        assertThat(spoken(alert("OddName", null, "team=a", summary))).isEqualTo("Critical: " + speech + ".");
    }

    @Test
    void alertsThatWouldReadTheSameAreToldApartOrCounted() {
        Alert app = alert("Oom", null, "pod=cart-0 container=app", "Out of memory");
        Alert proxy = alert("Oom", null, "pod=cart-0 container=proxy", "Out of memory");
        assertThat(spoken(app, proxy))
                .endsWith(
                        "Critical: Out of memory: cart-0, container app. Critical: Out of memory: cart-0, container proxy.");
        assertThat(new SmsText(ZoneOffset.UTC, MessageLinks.of(null), false)
                        .of(new Summary(2, 2, List.of(app, proxy)), List.of(), T0))
                .endsWith("Out of memory: cart-0, container app; Out of memory: cart-0, container proxy");

        assertThat(spoken(
                        alert("Oom", null, "pod=cart-7d9f8b6c5-x2x4z", "Out of memory"),
                        alert("Oom", null, "pod=cart-7d9f8b6c5-bq7wk", "Out of memory")))
                .isEqualTo("2 critical alerts. Critical: Out of memory: cart. And 1 more.");
    }

    @Test
    void smsNamesAChangeOnlyIfNothingIsCutOffForIt() {
        SmsText sms = new SmsText(ZoneOffset.UTC, MessageLinks.of(null), true);

        assertThat(sms.of(SampleNotifications.afterChange("n1", "rebooted")))
                .endsWith("memory at 96 %. Before this: rebooted at 13:27 UTC\nReply ACK");
        assertThat(sms.of(SampleNotifications.afterChange("n1", "я".repeat(200))))
                .endsWith("memory at 96 %\nReply ACK");
    }
}
