package io.otedama.pool.console;

import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.otedama.internal.Log;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.slf4j.event.KeyValuePair;

/**
 * A Logback converter that appends an event's key-value pairs to its message: {@code found block 7 worker="a.b"
 * value="50"}. Quotes are escaped in both, so a worker name cannot forge a field.
 */
public final class LogFields extends ClassicConverter {
    @Override
    public String convert(ILoggingEvent event) {
        List<KeyValuePair> pairs = Objects.requireNonNullElse(event.getKeyValuePairs(), List.of());
        String fields =
                pairs.stream().map(pair -> Log.field(pair.key, pair.value)).collect(Collectors.joining());
        String message = event.getFormattedMessage();
        // Otedama's own messages end with their fields, unlike those of plug-ins and libraries.
        String text = message.endsWith(fields) ? message.substring(0, message.length() - fields.length()) : message;
        return text.replace("=\"", "=\\\"") + fields;
    }
}
