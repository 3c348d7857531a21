package io.otedama.pool.console;

import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.event.KeyValuePair;

/**
 * A Logback converter that appends an event's key-value pairs to its message: {@code found block 7 worker="a.b"
 * value="50"}. Quotes are escaped in both, so a worker name cannot forge a field.
 */
public final class LogFields extends ClassicConverter {
    @Override
    public String convert(ILoggingEvent event) {
        String message = event.getFormattedMessage().replace("=\"", "=\\\"");
        List<KeyValuePair> pairs = event.getKeyValuePairs();
        return pairs == null || pairs.isEmpty()
                ? message
                : message
                        + pairs.stream()
                                .map(pair -> " " + pair.key + "=\"" + escaped(String.valueOf(pair.value)) + '"')
                                .collect(Collectors.joining());
    }

    private static String escaped(String value) {
        return value.replace("\\", "\\\\").replace("\"", "\\\"");
    }
}
