package io.tocsin.store;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.tracking.Circumstance;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.json.StoredAlertJson;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * The columns {@code packed}: a byte for the version, then raw deflate data: JSON, a line each for the alert, its tracking data
 * and its reasons. Pending alerts are not compressed, as most of them are deleted or written again soon. The dictionary of the
 * compression belongs to the version: to change it, add a version that is written, and keep this one for reading.
 */
final class PackedLife {
    private static final byte VERSION = 1;

    /** Higher levels take a fifth more time and save a tenth of the bytes. */
    private static final int LEVEL = 3;

    /** What alerts have in common. What most of them have stands at the end, where references to it are shortest. */
    private static final byte[] DICTIONARY = """
            "acknowledged","ack_message":"on it","auto_ack":false"auto_ack":true"resolved_because":"back to normal for 15s"\
            "resolved_by":"resolved by "lost_at":"stale":true,"degraded":true"limit_type":"min"\
            {"type":"source","check":"silent":true,"last_seen":"{"type":"topology","nodes":["quorum":"trend""slope":\
            {"type":"throughput","operations_per_second":{"type":"latency","operation":"percentile":"p99","latency_ms":\
            {"type":"health_check","check":"status":"failed","duration_ms":{"type":"cluster_health","quorum_status":"lost"\
            {"type":"component_health","component":"status":"unhealthy","message":"\
            {"type":"system_alert","alert_type":"severity":"info","context":{},\
            {"type":"metric","name":"labels":{"{"type":"resource_usage","resource_type":"disk","network"cpu","memory",\
            "usage_percent":"2m","1m","30s",pagerduty"default"main"cpu_usage"disk_usage"node_silent"component_unhealthy\
            docs/runbooks/component.mddocs/runbooks/cpu.mddocs/runbooks/disk.mdthreshold/component.drlthreshold/cpu.drl\
            threshold/disk.drlthreshold/limits.csvcpu is above 90 percent at
            {"id":"-1","key":"default/memory_usage/","cluster":"default","node":"","subject":"","alert_type":"memory_usage",\
            "severity":"critical","message":"memory at  %","context":{},"value":90.0,"limit":85.0,"limit_type":"max",\
            "quiet_for":"15s","runbook":"docs/runbooks/memory.md","rules":[{"name":"memory is above 85 percent",\
            "file":"threshold/memory.drl","line":11}],"timestamp":"20","labels":{},"state":"firing","stale":false,\
            "degraded":false,"escalation_level":0,"level_since":"20","next_escalation_at":null,"since":"20","fired_at":"20",\
            "acknowledged_at":null,"acknowledged_by":null,"ack_message":null,"ack_expires_at":null,"auto_ack":null,\
            "resolved_at":null,"resolved_because":null,"resolved_by":null,"resolved_value":null,"fired_message":"",\
            "fired_value":90.0,"updated_at":"20","revision":1,"rule_hash":""}
            {"life":1,"holds":[{"rule":"","severity":"warning","since":"20"}],"clear_since":null,"heard":["log","slack"],\
            "escalated_to":[],"passed_over":[]}
            [{"rule":{"name":"","file":"threshold/","line":1},"severity":"warning","message":"","hold_for":"0s",\
            "quiet_for":"0s","facts":[{"type":"resource_usage","cluster":"default","node":"","resource_type":"memory",\
            "usage_percent":90.0,"timestamp":"20","ttl":"1m","received_at":"20","fresh":true}],"omitted":0,"rule_hash":""}]
            """.getBytes(StandardCharsets.US_ASCII);

    // all hold memory outside the heap, which takes longer to get than an alert to pack
    private static final ThreadLocal<Deflater> DEFLATER = ThreadLocal.withInitial(() -> new Deflater(LEVEL, true));
    private static final ThreadLocal<Deflater> UNCOMPRESSED =
            ThreadLocal.withInitial(() -> new Deflater(Deflater.NO_COMPRESSION, true));
    private static final ThreadLocal<Inflater> INFLATER = ThreadLocal.withInitial(() -> new Inflater(true));

    private final StoredAlertJson json = new StoredAlertJson();

    byte[] pack(StoredAlert life) {
        String text =
                json.alert(life.alert()) + '\n' + json.tracking(life.tracking()) + '\n' + json.because(life.because());
        return life.alert().state() == AlertState.PENDING ? uncompressed(text) : compressed(text);
    }

    /** Packs the alert of a notification, with its circumstances in a second line, which earlier releases ignore. */
    byte[] pack(Alert alert, List<Circumstance> circumstances) {
        return compressed(json.alert(alert) + '\n' + json.circumstances(circumstances));
    }

    /** The circumstances that {@link #pack(Alert, List)} has packed; null if anything else was packed. */
    List<Circumstance> circumstances(byte[] packed) {
        String[] lines = inflated(packed).split("\n", 3);
        return lines.length == 2 ? json.circumstances(lines[1]) : null;
    }

    /**
     * Reads what either method packed.
     *
     * @throws IllegalArgumentException if it is damaged or of a newer version
     */
    Alert alert(byte[] packed) {
        String text = inflated(packed);
        int end = text.indexOf('\n');
        return json.alert(end < 0 ? text : text.substring(0, end));
    }

    /**
     * The inverse of {@link #pack(StoredAlert)}.
     *
     * @throws IllegalArgumentException if it is damaged or of a newer version
     */
    StoredAlert life(byte[] packed) {
        String[] lines = inflated(packed).split("\n", 3);
        if (lines.length < 3) {
            throw new IllegalArgumentException("found " + lines.length + " of 3 parts");
        }
        return new StoredAlert(json.alert(lines[0]), json.tracking(lines[1]), json.because(lines[2]));
    }

    private static byte[] compressed(String text) {
        Deflater deflater = DEFLATER.get();
        deflater.reset();
        deflater.setDictionary(DICTIONARY);
        return deflated(text, deflater);
    }

    private static byte[] uncompressed(String text) {
        Deflater deflater = UNCOMPRESSED.get();
        deflater.reset();
        return deflated(text, deflater);
    }

    private static byte[] deflated(String text, Deflater deflater) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        deflater.setInput(bytes);
        deflater.finish();
        // more than bytes that cannot be compressed take
        byte[] packed = new byte[bytes.length + bytes.length / 8 + 100];
        packed[0] = VERSION;
        return Arrays.copyOf(packed, 1 + deflater.deflate(packed, 1, packed.length - 1));
    }

    private static String inflated(byte[] packed) {
        if (packed.length == 0 || packed[0] != VERSION) {
            throw new IllegalArgumentException(
                    "packed in " + (packed.length == 0 ? "no version" : "version " + packed[0]) + ", not " + VERSION);
        }
        Inflater inflater = INFLATER.get();
        inflater.reset();
        inflater.setDictionary(DICTIONARY);
        inflater.setInput(packed, 1, packed.length - 1);
        ByteArrayOutputStream text = new ByteArrayOutputStream(4096);
        byte[] part = new byte[4096];
        try {
            while (!inflater.finished()) {
                int length = inflater.inflate(part);
                if (length == 0 && !inflater.finished()) {
                    throw new IllegalArgumentException("packed, and cut off after " + packed.length + " bytes");
                }
                text.write(part, 0, length);
            }
        } catch (DataFormatException damaged) {
            throw new IllegalArgumentException("packed, and damaged: " + damaged.getMessage(), damaged);
        }
        return text.toString(StandardCharsets.UTF_8);
    }
}
