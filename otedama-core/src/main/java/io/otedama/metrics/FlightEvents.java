package io.otedama.metrics;

import java.util.function.Supplier;
import jdk.jfr.Event;
import jdk.jfr.FlightRecorder;
import org.jspecify.annotations.Nullable;

/**
 * Events of the JDK's Flight Recorder that have a duration. Any thread.
 *
 * @deprecated public for the pool's own modules alone; record the events with Flight Recorder, by their names
 */
@Deprecated(forRemoval = true)
public final class FlightEvents {
    private FlightEvents() {}

    /**
     * Begins to measure, or null when nobody records. Java sets its whole recorder up as soon as one class of events is used, while
     * miners wait for a pool that starts: so none is before there was a recording.
     *
     * @param event {@code beginIfWanted} of its class
     */
    public static <E extends Event> @Nullable E begin(Supplier<? extends @Nullable E> event) {
        return FlightRecorder.isInitialized() ? event.get() : null;
    }

    static <E extends Event> E begun(E event) {
        event.begin();
        return event;
    }
}
