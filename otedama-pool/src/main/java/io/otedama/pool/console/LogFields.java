package io.otedama.pool.console;

import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.event.KeyValuePair;

/**
 * The message of a line with its key-values behind it, {@code found block 7 worker="a.b" value="50"}, so that they can be told apart
 * again: whatever a miner calls himself, only a key-value has quotes behind an equals sign, and only its end has one without a
 * backslash.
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
