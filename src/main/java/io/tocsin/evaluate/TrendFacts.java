package io.tocsin.evaluate;

import io.tocsin.model.Reading;
import io.tocsin.model.Trend;
import io.tocsin.platform.binary.BinaryWriter;
import java.util.Collection;
import org.kie.api.runtime.KieSession;
import org.kie.api.runtime.rule.FactHandle;

/** The trends of a session as facts, for the series whose metric some rule asks the trend of. */
final class TrendFacts {
    /** The trend of one series. */
    static final class SeriesTrend extends Savable {
        private final Series series;
        private final TrendWindow window;
        /** Whether the window was restored with the reading in it that comes next. */
        private boolean hasNextReading;

        /** Null while there are too few readings. */
        private Trend newest;

        private FactHandle handle;

        private SeriesTrend(Series series, TrendWindow window) {
            this.series = series;
            this.window = window;
        }

        @Override
        Header header() {
            return new Header(
                    Kind.TREND, series.key, series.reading.node(), series.reading.metric(), window.updatedAt());
        }

        @Override
        void write(BinaryWriter out, long now) {
            window.write(out);
        }

        Trend newest() {
            return newest;
        }

        boolean isFresh() {
            return newest != null && newest.fresh();
        }
    }

    private final StateBlocks state;
    private KieSession session;

    TrendFacts(StateBlocks state) {
        this.state = state;
    }

    void attach(KieSession session) {
        this.session = session;
    }

    /** Adds a reading to the trend of its series; whether there are enough readings for a trend. */
    boolean add(Series series, Reading reading) {
        double value = reading.figure();
        if (!Double.isFinite(value)) {
            return false;
        }
        long at = reading.receivedAt().toEpochMilli();
        if (series.trend == null) {
            series.trend = begin(series, at);
        }
        if (series.trend.hasNextReading) {
            series.trend.hasNextReading = false;
        } else {
            series.trend.window.add(at, value);
            series.trend.markUnsaved();
        }
        TrendWindow.Figures figures = series.trend.window.figures();
        if (figures.warm()) {
            put(
                    series.trend,
                    new Trend(
                            reading.key(),
                            reading.node(),
                            reading.subject(),
                            reading.metric(),
                            value,
                            figures.mean(),
                            figures.deviation(),
                            figures.slope(),
                            figures.baselineMean(),
                            figures.baselineDeviation(),
                            figures.samples(),
                            true,
                            true,
                            reading.type()));
        }
        return figures.warm();
    }

    /** The restored trend of a series whose reading was received at an instant, or else a new one. */
    private SeriesTrend begin(Series series, long at) {
        SeriesTrend trend = state.resume(Savable.Kind.TREND, series.key, saved -> {
            SeriesTrend restored = new SeriesTrend(series, TrendWindow.read(saved.reader(), saved.shiftMs()));
            restored.hasNextReading = saved.includes(at);
            return restored;
        });
        if (trend == null) {
            trend = new SeriesTrend(series, new TrendWindow());
            state.add(trend);
        }
        return trend;
    }

    private void put(SeriesTrend of, Trend newest) {
        of.newest = newest;
        if (of.handle == null) {
            of.handle = session.insert(newest);
        } else {
            session.update(of.handle, newest);
        }
    }

    /** Notes that the newest reading of a series is no longer fresh. */
    void stale(Series series) {
        if (series.trend != null && series.trend.newest != null) {
            Trend trend = series.trend.newest;
            put(
                    series.trend,
                    new Trend(
                            trend.key(),
                            trend.node(),
                            trend.subject(),
                            trend.metric(),
                            trend.value(),
                            trend.mean(),
                            trend.deviation(),
                            trend.slopePerMinute(),
                            trend.baselineMean(),
                            trend.baselineDeviation(),
                            trend.samples(),
                            trend.warm(),
                            false,
                            trend.type()));
        }
    }

    /** Continues a trend under the key of a reading. Its series is null if that has not reported since the restore. */
    void rename(String key, Series series, Reading renamed) {
        state.renameRestored(Savable.Kind.TREND, key, renamed.key());
        if (series != null && series.trend != null) {
            Trend newest = series.trend.newest;
            withdraw(series);
            if (newest != null) {
                put(series.trend, LabelChange.ofSeries(newest, renamed));
            }
            series.trend.markUnsaved();
        }
    }

    /** Takes the trend of a series out of the session until its next reading. */
    void withdraw(Series series) {
        if (series.trend != null && series.trend.handle != null) {
            session.delete(series.trend.handle);
            series.trend.handle = null;
            series.trend.newest = null;
        }
    }

    void remove(Series series) {
        if (series.trend != null) {
            state.remove(series.trend);
        }
        if (series.trend != null && series.trend.handle != null) {
            session.delete(series.trend.handle);
        }
    }

    /** Inserts the trend of a series into the session that was attached last. */
    void refill(Series series) {
        if (series.trend != null) {
            series.trend.handle = series.trend.newest == null ? null : session.insert(series.trend.newest);
        }
    }

    void copyInto(Series series, KieSession other) {
        if (series.trend != null && series.trend.newest != null) {
            other.insert(series.trend.newest);
        }
    }

    /** Drops the trends that no rule of a set asks for. */
    void dropUnwanted(RuleSet rules, Collection<Series> all) {
        for (Series series : all) {
            if (series.trend != null && !rules.wantsTrend(series.reading.metric())) {
                state.remove(series.trend);
                series.trend = null;
            }
        }
        state.removeRestored(saved -> saved.kind() == Savable.Kind.TREND && !rules.wantsTrend(saved.metric()));
    }
}
