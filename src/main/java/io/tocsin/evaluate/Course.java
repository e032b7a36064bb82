package io.tocsin.evaluate;

import io.tocsin.model.CheckResult;
import io.tocsin.model.CounterStep;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.Statistics;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.platform.binary.BinaryReader;
import io.tocsin.platform.binary.BinaryWriter;
import io.tocsin.sources.CounterRate;
import java.util.Map;

/**
 * The course of one series whose metric a window or total names: its last reading, from which the next one's increase follows,
 * and the tallies that it belongs to. Instants are milliseconds since 1970.
 */
final class Course extends Savable implements ExpiryWheel.Target {
    /** A reading whose timestamp is further back counts as of its receipt, as it repeats a state or has a long time to live. */
    private static final long PRESENT_MS = 60_000;

    /** A series whose time to live is no longer than this has to report regularly. */
    private static final long SHORT_TTL_MS = 5 * 60_000;

    private static final long NEVER = Long.MIN_VALUE / 2;

    final String metric;
    String key;

    /** Its windows and groups, and at the same positions its shares in the groups; a share is null for a window. */
    Tally[] tallies = {};

    Contributors.Share[] shares = {};

    /** The labels by which the tallies were chosen; null until they are. */
    Map<String, String> labels;

    /** The series that has the very name of the metric, and so keeps this rate from the tallies; null if there is none. */
    Course namesake;

    /** Whether a limit has kept it from a tally. */
    boolean refused;

    boolean fresh;

    /** Whether a healthy source no longer reports its series. */
    boolean ended;

    private long lastAt = NEVER;
    private long freshUntil = NEVER;
    private double value = Double.NaN;

    /** The newest sample of the counter behind a rate, or the value before a correction; NaN if there is neither. */
    private double counter = Double.NaN;

    private boolean wasEvent;

    /** That of its last reading, which a repetition of the reading cannot tell; null if it showed no gradual increase. */
    private Sample.Pace pace;

    /** Up to when it knows all readings of its series: when it was saved if it is restored, until its next reading. */
    private long knownUntil = NEVER;

    Course(String metric, String key) {
        this.metric = metric;
        this.key = key;
    }

    /** The value of a reading under its metric; not finite if it has none. */
    double valueOf(Reading reading) {
        return isCheck(reading) ? ((HealthCheck) reading).result() == CheckResult.PASS ? 1 : 0 : reading.figure();
    }

    /** Whether a reading is the rate of a counter that rules call by the exporter's name. */
    boolean isRenamed(Reading reading) {
        return reading instanceof Metric rate && !rate.name().equals(metric);
    }

    /** Whether it has to take the place of its namesake, as when a mapping has declared that one a counter. */
    boolean hasLostNamesake() {
        return namesake != null && !namesake.fresh;
    }

    private boolean isCheck(Reading reading) {
        return reading instanceof HealthCheck && metric.equals(Statistics.HEALTH_CHECK);
    }

    /**
     * Takes the newest reading of its series, which has a finite value.
     *
     * @param again whether the session has had the reading before, so that no period counts it now
     */
    Sample take(Series series, boolean relabelled, boolean again, long now) {
        Reading reading = series.reading;
        long receivedAt = Math.min(series.lastReport, now);
        long observed = Math.min(reading.head().order().toEpochMilli(), now);
        long at = receivedAt - observed > PRESENT_MS ? receivedAt : observed;
        double next = valueOf(reading);
        // a series whose labels change may be several counters that no label tells apart
        counter = relabelled ? Double.NaN : counter;
        // readings without a timestamp of their own may arrive together, and each counts
        boolean repeated = again || knownUntil != Long.MAX_VALUE
                ? at <= lastAt
                : at == lastAt && at != receivedAt && next == value && !relabelled;
        long elapsed = Math.max(0, at - lastAt);
        boolean unbroken = receivedAt <= freshUntil;
        CounterStep step = reading instanceof Metric one ? one.counter() : null;
        boolean changed = !Double.isNaN(value) && next != value;
        double nextCounter = step == null || step.kind() == CounterStep.Kind.DELTA ? Double.NaN : step.to();
        double own = Double.NaN;
        double events;
        if (isCheck(reading)) {
            own = 1 - next;
            events = own;
        } else if (step != null) {
            events = overlaps(step, next, at, observed)
                    ? CounterStep.growth(counter, step.to())
                    : step.increaseSince(counter);
            own = Double.isNaN(counter) ? events : step.increase();
        } else if (reading instanceof ThroughputMetric || reading.metric().endsWith("_per_second")) {
            Long count = reading instanceof ThroughputMetric throughput ? throughput.count() : null;
            own = unbroken ? Double.NaN : count == null ? 0 : count;
            events = unbroken ? next * elapsed / 1000 : own;
        } else {
            // as with the steps of a scrape, what makes up for a correction is no increase
            events = next >= counter ? next - counter : Math.max(0, CounterStep.growth(value, next));
            nextCounter = next < value && next > 0 && events == 0 ? value : Double.NaN;
        }
        boolean isEvent = events > 0 || changed && step == null && !isCheck(reading);
        long interval = unbroken && !repeated ? elapsed : series.expiresAt - receivedAt;
        boolean gradual =
                step != null || !isCheck(reading) && isSampled(events, elapsed, series.expiresAt - receivedAt);
        if (!repeated) {
            double perMilli = step != null ? next / 1000 : events / elapsed;
            boolean grows = gradual && events > 0 && perMilli > 0 && Double.isFinite(perMilli * at);
            pace = grows ? new Sample.Pace(perMilli, at, wasEvent) : null;
        }
        Sample sample = new Sample(
                reading,
                next,
                new Sample.Times(at, receivedAt, series.expiresAt, elapsed, interval),
                new Sample.Events(events, own, changed, isEvent && wasEvent, gradual),
                repeated || again,
                knownUntil,
                pace);
        freshUntil = series.expiresAt;
        if (!repeated) {
            lastAt = Math.max(lastAt, at);
            value = next;
            counter = nextCounter;
            wasEvent = isEvent;
            knownUntil = Long.MAX_VALUE;
            markUnsaved();
        }
        return sample;
    }

    /**
     * Whether a plain number is read at intervals, as opposed to being sent when something happens. Such a sender has a long time to
     * live, or reports a few events after a silence.
     */
    private static boolean isSampled(double increase, long elapsed, long ttl) {
        if (elapsed > ttl) {
            return increase != Math.rint(increase) || increase * ttl > elapsed;
        }
        return ttl <= SHORT_TTL_MS || ttl < 4 * elapsed;
    }

    /**
     * Whether a step began before the last sample that is known, as when it is repeated or another member has read the counter in
     * between. A lower first sample then shows no reset.
     */
    private boolean overlaps(CounterStep step, double rate, long at, long observed) {
        if (Double.isNaN(counter) || step.kind() == CounterStep.Kind.DELTA) {
            return false;
        }
        if (step.to() == counter && (at <= lastAt || observed <= lastAt && rate == value)) {
            return true;
        }
        return at > lastAt && at - step.millisAt(rate) < lastAt - CounterRate.CLOSEST_MS / 2;
    }

    /** The position of a tally among its own; -1 if it does not belong to it. */
    int indexOf(Tally tally) {
        for (int i = 0; i < tallies.length; i++) {
            if (tallies[i] == tally) {
                return i;
            }
        }
        return -1;
    }

    /** Whether a tally over a period needs what it knows after a restart. */
    boolean isWorthSaving() {
        for (Tally tally : tallies) {
            if (tally instanceof PeriodTally) {
                return true;
            }
        }
        return false;
    }

    long lastAt() {
        return lastAt;
    }

    @Override
    Header header() {
        return WindowStates.header(this);
    }

    @Override
    void write(BinaryWriter out, long now) {
        out.writeSigned(Math.min(now, knownUntil));
        out.writeSigned(lastAt);
        out.writeSigned(freshUntil);
        out.writeDouble(value);
        out.writeDouble(counter);
        out.writeByte(wasEvent ? 1 : 0);
        Sample.Pace.write(pace, out);
    }

    /** Takes over what {@link #write} wrote, with all instants later by a shift. */
    void read(BinaryReader in, long shift) {
        knownUntil = in.readSigned() + shift;
        lastAt = in.readSigned() + shift;
        freshUntil = in.readSigned() + shift;
        value = in.readDouble();
        counter = in.readDouble();
        wasEvent = in.readByte() == 1;
        pace = Sample.Pace.read(in, shift);
    }
}
