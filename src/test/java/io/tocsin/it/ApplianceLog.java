package io.tocsin.it;

import ch.qos.logback.classic.spi.ILoggingEvent;
import io.tocsin.notify.LogCapture;
import io.tocsin.platform.log.PlainLayout;
import java.util.List;

/**
 * The log of one of the appliances in the test's process, as the console shows it. A line belongs to the appliance that has
 * started the thread which logs it, so lines from the common pool may be missing.
 */
final class ApplianceLog {
    private static final InheritableThreadLocal<ApplianceLog> OF_THREAD = new InheritableThreadLocal<>();

    private final StringBuilder text = new StringBuilder();

    /** Null while the appliance does not run. */
    private LogCapture capture;

    /** The number of its events that are in the text. */
    private int shown;

    /** Until {@link #leaveThread}, this thread and those that it starts belong to the appliance. */
    synchronized void enterThread() {
        OF_THREAD.set(this);
        if (capture == null) {
            capture = LogCapture.open(() -> OF_THREAD.get() == this);
        }
    }

    /** Gives this thread back to the test. */
    void leaveThread() {
        OF_THREAD.remove();
    }

    synchronized String text() {
        if (capture != null) {
            addNewLines();
        }
        return text.toString();
    }

    /** Ends collecting; the text stays. */
    synchronized void stop() {
        capture.close();
        addNewLines();
        capture = null;
        shown = 0;
    }

    private void addNewLines() {
        List<ILoggingEvent> events = capture.events();
        events.subList(shown, events.size()).forEach(event -> text.append(PlainLayout.text(event)));
        shown = events.size();
    }
}
