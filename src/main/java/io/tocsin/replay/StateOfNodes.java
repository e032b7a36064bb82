package io.tocsin.replay;

import io.tocsin.evaluate.ResumePoint;
import io.tocsin.evaluate.StateBlocks;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.record.RecordingEntry;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.tracking.StoredAlert;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Cuts the part of some nodes out of the recorded state of a cluster.
 *
 * @param nodes has to allow the question for null, which stands for what belongs to no node
 * @param metrics whose trends and windows are kept for every node
 * @param includes selects the readings
 * @param key of an alert that is kept whatever its node is, and whose number alone matters; null to keep the numbers of all
 */
record StateOfNodes(Set<String> nodes, Set<String> metrics, Predicate<Telemetry> includes, AlertKey key) {
    RecordingEntry.Opened cut(RecordingEntry.Opened opened, int lane) {
        RecordingEntry.Detail detail = opened.detail();
        if (detail != null && detail.resume() != null) {
            ResumePoint all = detail.resume();
            List<Reading> readings = all.readings().stream().filter(includes).toList();
            Set<String> sources = new HashSet<>();
            readings.forEach(reading -> sources.add(reading.node()));
            Set<String> names = new HashSet<>();
            opened.snapshot().sources().stream()
                    .filter(source -> nodes.contains(source.node()) || sources.contains(source.node()))
                    .forEach(source -> names.add(source.name()));
            ResumePoint some = new ResumePoint(
                    all.startedAt(),
                    all.expiryEnabled(),
                    readings,
                    all.sources().stream()
                            .filter(source -> names.contains(source.name()))
                            .toList(),
                    all.alerts().stream().filter(this::isOwn).toList());
            detail = new RecordingEntry.Detail(detail.settings(), detail.quarantined(), some, detail.whole());
        }
        return new RecordingEntry.Opened(
                lane,
                opened.at(),
                opened.cluster(),
                opened.ruleHash(),
                narrowed(opened.snapshot()),
                opened.continued(),
                opened.ruleTexts(),
                detail);
    }

    private ClusterSnapshot narrowed(ClusterSnapshot all) {
        return new ClusterSnapshot(
                all.epoch(),
                own(all.open().stream()),
                lives(all.lives()),
                all.sources().stream()
                        .filter(source -> nodes.contains(source.node()))
                        .toList(),
                all.fired().stream()
                        .filter(one -> nodes.contains(one.node()) || one.key().equals(key))
                        .toList(),
                own(all.muted().stream()),
                own(all.recovered().stream()),
                all.lifeFloor(),
                own(all.unreported().stream()),
                StateBlocks.ofNodes(all.state(), nodes, metrics),
                own(all.interrupted().stream()),
                all.changes().stream().filter(one -> nodes.contains(one.node())).toList(),
                all.readings().stream().filter(includes).toList());
    }

    private List<StoredAlert> own(Stream<StoredAlert> lives) {
        return lives.filter(life -> isOwn(life.alert())).toList();
    }

    private boolean isOwn(Alert other) {
        return nodes.contains(other.node()) || other.key().equals(key);
    }

    private Map<AlertKey, Long> lives(Map<AlertKey, Long> all) {
        return key == null ? all : all.containsKey(key) ? Map.of(key, all.get(key)) : Map.of();
    }
}
