package io.tocsin.platform.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import java.time.ZoneId;

/** The layout of the console without colour, whatever the settings of the process are. */
public final class PlainLayout {
    private static final ColourLayout LAYOUT = new ColourLayout(false, ZoneId.systemDefault());

    private PlainLayout() {}

    /** The same lines as a terminal gets them. */
    public static String coloured(ILoggingEvent event) {
        return new ColourLayout(true, ZoneId.systemDefault()).doLayout(event);
    }

    /** The lines of an event, each with its line break. */
    public static String text(ILoggingEvent event) {
        return LAYOUT.doLayout(event);
    }
}
