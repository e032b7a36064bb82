package io.tocsin.collect.probe;

import io.tocsin.platform.binary.BinaryReader;
import io.tocsin.platform.binary.BinaryWriter;
import io.vertx.core.json.JsonObject;

/**
 * The runs of a probe in an hour or a longer period, added up.
 *
 * @param passedMs how long the passes took together; failures are left out, as a refused connection is no fast response
 * @param coveredMs the time that the runs stand for; the rest of the period is unknown
 */
record RunSums(long runs, long passes, long passedMs, long coveredMs) {
    static final RunSums NONE = new RunSums(0, 0, 0, 0);

    static RunSums of(ProbeRun run) {
        return new RunSums(1, run.passed() ? 1 : 0, run.passed() ? run.tookMs() : 0, run.coveredMs());
    }

    RunSums plus(RunSums other) {
        return new RunSums(
                runs + other.runs, passes + other.passes, passedMs + other.passedMs, coveredMs + other.coveredMs);
    }

    void write(BinaryWriter out) {
        out.writeVarint(runs);
        out.writeVarint(runs - passes);
        out.writeVarint(passedMs);
        out.writeVarint(coveredMs);
    }

    static RunSums read(BinaryReader in) {
        long runs = in.readVarint();
        return new RunSums(runs, runs - in.readVarint(), in.readVarint(), in.readVarint());
    }

    /** @param periodMs the length of the period, as far as it has passed */
    JsonObject json(long periodMs) {
        return new JsonObject()
                .put("runs", runs)
                .put("passes", passes)
                .put("mean_ms", passes == 0 ? null : Math.round(passedMs / (double) passes))
                .put("unknown_seconds", Math.max(0, periodMs - coveredMs) / 1000);
    }
}
