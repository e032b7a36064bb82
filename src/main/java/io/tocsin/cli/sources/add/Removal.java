package io.tocsin.cli.sources.add;

import io.tocsin.cli.output.Exit;
import io.tocsin.cli.sources.add.Outcome.Result;
import io.tocsin.collect.probe.ProbeSettings;
import io.tocsin.collect.scrape.ListedTarget;
import io.tocsin.collect.scrape.ScrapeSettings;
import io.tocsin.config.Settings;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Text;
import io.tocsin.platform.settings.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Takes hosts, pages and receivers out of the configuration, whether {@code add} or a person has entered them. It contacts no host. */
public final class Removal {
    private static final String COLLECT = "collect";
    private static final String SCRAPE = "scrape";
    private static final String PROBES = "probes";
    private static final String TARGETS = "targets";
    private static final String RECEIVERS = "receivers";

    private final ConfigEdit edit;
    private final Settings settings;
    private final List<ListedTarget> listed;

    /** For one command. */
    public Removal(ConfigEdit edit) {
        this.edit = edit;
        this.settings = edit.loaded().settings();
        this.listed = KnownTargets.listed(settings);
    }

    /** Removes the probes of a page, one target, or all targets and probes of a host. */
    public Outcome remove(Address address, HostRemains remains) {
        List<String> removed = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        List<String> left = new ArrayList<>();
        if (address instanceof Address.Host host) {
            removeTargets(host, removed, notes, left);
        }
        boolean namesTarget = !removed.isEmpty() || !left.isEmpty();
        for (ProbeSettings probe : settings.probes()) {
            if ((isOf(probe, address) || !namesTarget && isShownAs(probe, address))
                    && edit.entries(COLLECT, PROBES).containsKey(probe.name())) {
                if (address instanceof Address.Page) {
                    notes.add(afterMove(probe));
                }
                removeEntry(List.of(COLLECT, PROBES, probe.name()), notes);
                removed.add("the probe " + probe.name());
            }
        }
        if (address instanceof Address.Host host && host.port() == 0) {
            notes.addAll(
                    removed.isEmpty() && left.isEmpty() ? remains.unconfigured(host.host()) : remains.unknownJobs());
            left.addAll(remains.expecting(namesOf(host)));
        }
        notes.addAll(left);
        if (!removed.isEmpty()) {
            Result result = left.isEmpty() ? Result.REMOVED : Result.FAILED;
            return new Outcome(address.shown(), result, "removed " + String.join(", ", removed), null, notes);
        }
        return Outcome.failed(address, edit.file() + " has no target or probe for it" + hint(address), notes);
    }

    private String hint(Address address) {
        if (edit.entries(RECEIVERS).containsKey(address.shown())) {
            return "; for the receiver, write --receiver " + address.shown();
        }
        List<String> hosts = Stream.concat(
                        listed.stream().map(ListedTarget::host),
                        settings.probes().stream().map(ProbeSettings::node))
                .filter(one -> !one.equalsIgnoreCase(address.host()))
                .toList();
        return DidYouMean.question(hosts.stream()
                .filter(one -> one.startsWith(address.host() + "."))
                .findFirst()
                .or(() -> DidYouMean.of(address.host(), hosts)));
    }

    private static boolean isOf(ProbeSettings probe, Address address) {
        return address instanceof Address.Page page
                ? page.isRequestedBy(probe)
                : ((Address.Host) address).port() == 0 && probe.node().equalsIgnoreCase(address.host());
    }

    /** {@code add http://shop:8080} calls that page {@code shop:8080}, which reads like a target. */
    private static boolean isShownAs(ProbeSettings probe, Address address) {
        return address instanceof Address.Host host
                && host.port() != 0
                && probe.target() instanceof ProbeSettings.Http http
                && new Address.Page(http.url()).shown().equals(host.shown());
    }

    private void removeTargets(Address.Host host, List<String> removed, List<String> notes, List<String> left) {
        for (ListedTarget target : listed) {
            boolean named =
                    target.host().equalsIgnoreCase(host.host()) || target.node().equalsIgnoreCase(host.host());
            String text = target.address() + " in job " + target.job();
            if (!named || host.port() != 0 && host.port() != target.port() || removed.contains(text)) {
                continue;
            }
            // the targets of a blackbox_exporter share its address, and only one of them may be about this node
            boolean ofOthersToo = !target.host().equalsIgnoreCase(host.host())
                    && listed.stream()
                            .anyMatch(other -> other.job().equals(target.job())
                                    && other.address().equals(target.address())
                                    && !other.node().equals(target.node()));
            if (!ofOthersToo && removeTarget(target, notes)) {
                removed.add(text);
            } else {
                left.add("job " + target.job() + " still lists it as " + target.address()
                        + "; remove that by hand, in the job or in its files");
            }
        }
    }

    /** Returns whether the job itself listed it. A job goes with its last target, unless it finds others. */
    private boolean removeTarget(ListedTarget target, List<String> notes) {
        ScrapeSettings job = settings.sources().scrape().stream()
                .filter(one -> one.job().equals(target.job()))
                .findFirst()
                .orElseThrow();
        Object written = edit.entries(COLLECT, SCRAPE, job.job()).get(TARGETS);
        List<?> items = written instanceof List<?> list
                ? list
                : Stream.ofNullable(written).toList();
        List<String> path = List.of(COLLECT, SCRAPE, job.job(), TARGETS);
        int left = items.size();
        for (int i = items.size() - 1; i >= 0; i--) {
            String address = ListedTarget.parse(
                            job.job(), items.get(i).toString().strip(), job.scheme())
                    .address();
            if (!address.equals(target.address())) {
                continue;
            }
            if (--left > 0) {
                edit.removeItem(path, i);
            } else if (job.discovery().isEmpty()) {
                removeEntry(List.of(COLLECT, SCRAPE, job.job()), notes);
            } else {
                edit.remove(path);
            }
        }
        return left < items.size();
    }

    /** The host, and its node if that has another name. The many nodes behind one exporter are other machines. */
    private Set<String> namesOf(Address.Host host) {
        List<String> nodes = listed.stream()
                .filter(target -> target.host().equalsIgnoreCase(host.host()))
                .map(ListedTarget::node)
                .distinct()
                .toList();
        return nodes.size() == 1 ? Set.copyOf(List.of(host.host(), nodes.get(0))) : Set.of(host.host());
    }

    /** Names the keys that a new probe would lack, without their values, which may be secret. */
    private String afterMove(ProbeSettings probe) {
        Set<String> own =
                new TreeSet<>(edit.entries(COLLECT, PROBES, probe.name()).keySet());
        own.removeAll(Set.of("node", "component", "http", "http_file", "lands_on"));
        return "if the page has moved: ./tocsin add NEW-URL"
                + (own.isEmpty() ? "" : "; this probe also had " + String.join(", ", own));
    }

    /** Removes a receiver. */
    public Outcome removeReceiver(String name) {
        Map<String, Object> receivers = edit.entries(RECEIVERS);
        if (!receivers.containsKey(name)) {
            // the name is not repeated if it may be the receiver's URL
            throw Exit.negative(
                    edit.file() + " has no receiver " + (name.contains("/") ? "of that name" : Text.cut(name, 80))
                            + (receivers.isEmpty() ? "" : "; configured: " + String.join(", ", receivers.keySet())));
        }
        List<String> notes = new ArrayList<>();
        removeEntry(List.of(RECEIVERS, name), notes);
        return new Outcome(name, Result.REMOVED, "removed the receiver", null, notes);
    }

    /** Its secrets are not deleted: a running Tocsin may refuse the change, and then needs them at its next start. */
    private void removeEntry(List<String> path, List<String> notes) {
        List<String> files = files(edit.entries(path.toArray(String[]::new))).toList();
        edit.remove(path);
        files.stream()
                .filter(file -> files(edit.entries()).noneMatch(file::equals))
                .forEach(file -> notes.add(file + " is no longer used, so you can delete it"));
    }

    private static Stream<String> files(Map<?, ?> keys) {
        return keys.entrySet().stream()
                .flatMap(one -> one.getValue() instanceof Map<?, ?> below
                        ? files(below)
                        : one.getKey().toString().endsWith(Key.FILE) && one.getValue() instanceof String file
                                ? Stream.of(file)
                                : Stream.empty());
    }
}
