package io.otedama.pool.embed;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.impl.UnsupportedTypeSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.otedama.event.PoolEvent;
import io.otedama.pool.embed.JsonForms.Form;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;

/**
 * Lets Jackson 2 (Spring Boot 3) write every event, snapshot and query result as JSON, and read events back. Hashes,
 * targets, difficulties and work become strings, and each event has a {@code type} property.
 *
 * <pre>{@code
 * ObjectMapper json = new ObjectMapper().registerModule(new OtedamaJackson2Module());
 * }</pre>
 *
 * <p>{@code findAndRegisterModules()} also finds it.
 */
public final class OtedamaJackson2Module extends SimpleModule {
    private static final long serialVersionUID = 1;

    /** Creates the module. */
    public OtedamaJackson2Module() {
        super("otedama");
        JsonForms.ALL.forEach(this::add);
        setMixInAnnotation(PoolEvent.class, JsonForms.TypedEvent.class);
        for (Class<?> event : JsonForms.eventTypes()) {
            registerSubtypes(new NamedType(event, event.getSimpleName()));
        }
        setSerializerModifier(new IsoTimes());
    }

    private <T> void add(Form<T> form) {
        addSerializer(form.type(), new JsonSerializer<T>() {
            @Override
            public void serialize(T value, JsonGenerator out, SerializerProvider context) throws IOException {
                context.defaultSerializeValue(form.writer().apply(value), out);
            }
        });
        Function<String, T> reader = form.reader();
        if (reader != null) {
            addDeserializer(form.type(), new JsonDeserializer<T>() {
                @Override
                public T deserialize(JsonParser in, DeserializationContext context) throws IOException {
                    String text = context.readValue(in, String.class);
                    try {
                        return reader.apply(text);
                    } catch (IllegalArgumentException | ArithmeticException e) {
                        throw context.weirdStringException(text, form.type(), e.getMessage());
                    }
                }
            });
        }
    }

    /** Writes instants and durations in ISO 8601, but only if the application has no module for {@code java.time}. */
    private static final class IsoTimes extends BeanSerializerModifier {
        private static final long serialVersionUID = 1;

        @Override
        public JsonSerializer<?> modifySerializer(
                SerializationConfig config, BeanDescription type, JsonSerializer<?> serializer) {
            boolean isTime = type.getBeanClass() == Instant.class || type.getBeanClass() == Duration.class;
            return isTime && serializer instanceof UnsupportedTypeSerializer ? ToStringSerializer.instance : serializer;
        }
    }
}
