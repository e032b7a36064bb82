package io.tocsin.collect.probe;

import io.tocsin.model.CheckResult;
import io.tocsin.platform.binary.BinaryReader;
import io.tocsin.platform.binary.BinaryWriter;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;

/**
 * One run of a probe, as its history keeps it.
 *
 * @param at when it ended, in milliseconds since 1970
 * @param coveredMs the time since the run before, which it stands for; 0 if Tocsin did not look in between
 * @param error the reason of a failure; empty for a pass
 */
record ProbeRun(long at, long coveredMs, long tookMs, CheckResult result, String error) {
    /** The results by their stored numbers. */
    private static final List<CheckResult> RESULTS = List.of(CheckResult.PASS, CheckResult.FAIL, CheckResult.TIMEOUT);

    private static final int SAME_ERROR = 4;

    /** What the first run of a list is stored relative to. */
    static final ProbeRun ORIGIN = new ProbeRun(0, 0, 0, CheckResult.PASS, "");

    boolean passed() {
        return result == CheckResult.PASS;
    }

    /** Whether it is of a later round than a run that ended at an instant, which another member may have made a moment earlier. */
    boolean follows(long otherAt) {
        return at > otherAt + coveredMs / 2;
    }

    /** The same without the time that an earlier run stands for already. */
    ProbeRun after(long otherAt) {
        return new ProbeRun(at, Math.min(coveredMs, at - otherAt), tookMs, result, error);
    }

    void write(BinaryWriter out, ProbeRun before) {
        boolean sameError = error.equals(before.error);
        out.writeByte(RESULTS.indexOf(result) | (sameError ? SAME_ERROR : 0));
        out.writeSigned(at - before.at);
        out.writeVarint(coveredMs);
        out.writeVarint(tookMs);
        if (!sameError) {
            out.writeText(error);
        }
    }

    static ProbeRun read(BinaryReader in, ProbeRun before) {
        int flags = in.readByte();
        return new ProbeRun(
                before.at + in.readSigned(),
                in.readVarint(),
                in.readVarint(),
                RESULTS.get(flags & ~SAME_ERROR),
                (flags & SAME_ERROR) == 0 ? in.readText() : before.error);
    }

    JsonObject json() {
        return new JsonObject()
                .put("at", Instant.ofEpochMilli(at).toString())
                .put("result", result.wire())
                .put("duration_ms", tookMs)
                .put("error", passed() ? null : error)
                .put("after_gap", coveredMs == 0);
    }
}
