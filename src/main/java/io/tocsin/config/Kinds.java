package io.tocsin.config;

import io.tocsin.collect.probe.CommandProbeKind;
import io.tocsin.collect.probe.DnsProbeKind;
import io.tocsin.collect.probe.HttpProbeKind;
import io.tocsin.collect.probe.NagiosProbeKind;
import io.tocsin.collect.probe.ProbeKind;
import io.tocsin.collect.probe.TcpProbeKind;
import io.tocsin.collect.scrape.DiscoveryKind;
import io.tocsin.collect.scrape.DnsDiscoveryKind;
import io.tocsin.collect.scrape.FileDiscoveryKind;
import io.tocsin.collect.scrape.HttpDiscoveryKind;
import io.tocsin.notify.ReceiverKinds;
import io.tocsin.notify.bus.BusKind;
import io.tocsin.notify.log.LogKind;
import io.tocsin.notify.mail.MailKind;
import io.tocsin.notify.pagerduty.PagerDutyKind;
import io.tocsin.notify.phone.PhoneKind;
import io.tocsin.notify.phone.twilio.TwilioReader;
import io.tocsin.notify.slack.SlackKind;
import io.tocsin.notify.webhook.WebhookKind;
import io.tocsin.notify.webpush.WebPushKind;
import io.tocsin.platform.settings.Key;
import io.tocsin.platform.settings.KindKeys;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;

/** Lists the kinds that this build has. The order is that of the reference and of error messages. */
public final class Kinds {
    /** The kinds of receiver. The package {@code io.tocsin.notify} describes how to add one. */
    public static final ReceiverKinds RECEIVERS = new ReceiverKinds(List.of(
            new LogKind(),
            new MailKind(),
            new SlackKind(),
            new PagerDutyKind(),
            new WebhookKind(),
            new BusKind(),
            new WebPushKind(),
            new PhoneKind(new TwilioReader())));

    /** What probes can check. */
    public static final List<ProbeKind<?>> PROBES = List.of(
            new HttpProbeKind(), new TcpProbeKind(), new DnsProbeKind(), new CommandProbeKind(), new NagiosProbeKind());

    /** How scrape jobs can find their targets. */
    public static final List<DiscoveryKind<?>> DISCOVERIES =
            List.of(new FileDiscoveryKind(), new DnsDiscoveryKind(), new HttpDiscoveryKind());

    /** The top level of the configuration, with the keys of every kind. */
    public static final Key KEYS = KindKeys.root(keyFiles());

    private Kinds() {}

    private static List<URL> keyFiles() {
        List<URL> files = new ArrayList<>();
        RECEIVERS.all().forEach(kind -> files.add(kind.keys()));
        PROBES.forEach(kind -> files.add(kind.keys()));
        DISCOVERIES.forEach(kind -> files.add(kind.keys()));
        return files;
    }
}
