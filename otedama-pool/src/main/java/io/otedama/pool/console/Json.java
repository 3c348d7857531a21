package io.otedama.pool.console;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats command results as single-line JSON or as {@code key=value} pairs. Thread-safe. */
public final class Json {
    /** Where a record of the engine has another name for a field. */
    private static final Map<String, String> NAMES = Map.of(
            "sinceMillis", "since",
            "untilMillis", "until",
            "epochMillis", "time",
            "formatVersion", "version",
            "firstSequence", "first",
            "lastSequence", "last");

    private static final ObjectMapper MAPPER = new ObjectMapper()
            .setPropertyNamingStrategy(new Names())
            .registerModule(new SimpleModule()
                    .addSerializer(BigInteger.class, ToStringSerializer.instance) // others read numbers of 53 bits
                    .addSerializer(Instant.class, ToStringSerializer.instance));

    @SuppressWarnings("serial") // never written
    private static final class Names extends PropertyNamingStrategies.NamingBase {
        @Override
        public String translate(String name) {
            return NAMES.getOrDefault(name, name);
        }
    }

    private Json() {}

    /** The same fields as {@link #line} has, written {@code a=1 b=2}. */
    public static String pairs(Object object) {
        return MAPPER.valueToTree(object).properties().stream()
                .map(field -> field.getKey() + "=" + field.getValue().asText())
                .collect(Collectors.joining(" "));
    }

    /**
     * @param object a record, or a map; of both, texts, integers, truth values and nulls
     */
    public static String line(Object object) {
        try {
            return MAPPER.writeValueAsString(object);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("Cannot serialise to JSON: " + object.getClass(), e);
        }
    }
}
