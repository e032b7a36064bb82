package io.tocsin.platform.log;

import org.slf4j.Marker;
import org.slf4j.MarkerFactory;

/**
 * The four families of log lines. Each is an SLF4J marker that the layout of the log turns into a colour. A line begins
 * with its symbol; values from outside go through {@link io.tocsin.model.Text#clean} first, so every line break in a
 * message is intended.
 */
public final class LogFamily {
    private LogFamily() {}

    /** A success: a collector, session, receiver or member becomes active (★, 🩺). */
    public static final Marker SUCCESS = MarkerFactory.getMarker("SUCCESS");

    /** A failure: termination (💀), an error (❌), an alert that fires (🚨). */
    public static final Marker FAILURE = MarkerFactory.getMarker("FAILURE");

    /** An action: published (📡), sent (📤), escalated (⏫), collected (📈). */
    public static final Marker ACTION = MarkerFactory.getMarker("ACTION");

    /** A state: health events (📡), summaries (📈), impact (🏥), resolved (✅). */
    public static final Marker HEALTH = MarkerFactory.getMarker("HEALTH");
}
