package io.otedama.pool.console;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.otedama.Reconciliation;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats command results as single-line JSON or as {@code key=value} pairs. Thread-safe. */
public final class Json {
    /** Maps component names of the engine's records to the field names used in the output. */
    private static final Map<String, String> FIELD_NAMES = Map.of(
            "sinceMillis", "since",
            "untilMillis", "until",
            "epochMillis", "time",
            "formatVersion", "version",
            "firstSequence", "first",
            "lastSequence", "last");

    private static final ObjectMapper MAPPER = new ObjectMapper()
            .addMixIn(Reconciliation.class, CommandSheet.class)
            .setPropertyNamingStrategy(new FieldNaming())
            .registerModule(new SimpleModule()
                    // Written as a string, because other JSON parsers keep only 53 bits of a number.
                    .addSerializer(BigInteger.class, ToStringSerializer.instance)
                    .addSerializer(Instant.class, ToStringSerializer.instance)
                    .addSerializer(double.class, new FiniteOrNull()));

    /** A mix-in that omits what only the console's buttons need. A released command rejects a sheet that has it. */
    @JsonIgnoreProperties("operations")
    public interface CommandSheet {}

    @SuppressWarnings("serial") // Never serialised.
    private static final class FieldNaming extends PropertyNamingStrategies.NamingBase {
        @Override
        public String translate(String name) {
            return FIELD_NAMES.getOrDefault(name, name);
        }
    }

    /** JSON has no infinity, and a string in its place would change the field's type. */
    private static final class FiniteOrNull extends JsonSerializer<Double> {
        @Override
        public void serialize(Double value, JsonGenerator json, SerializerProvider unused) throws IOException {
            if (Double.isFinite(value)) {
                json.writeNumber(value);
            } else {
                json.writeNull();
            }
        }
    }

    private Json() {}

    /** Formats the same fields as {@link #line} in the form {@code a=1 b=2}. */
    public static String pairs(Object object) {
        return MAPPER.valueToTree(object).properties().stream()
                .map(field -> field.getKey() + "=" + field.getValue().asText())
                .collect(Collectors.joining(" "));
    }

    /**
     * Formats an object as one line of JSON.
     *
     * @param object a record or map whose values are records, maps, strings, numbers, booleans or null
     */
    public static String line(Object object) {
        try {
            return MAPPER.writeValueAsString(object);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("Cannot serialise to JSON: " + object.getClass(), e);
        }
    }
}
