package io.otedama.pool.embed;

import io.otedama.event.PoolEvent;
import io.otedama.pool.embed.JsonForms.Form;
import java.util.function.Function;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.jsontype.NamedType;
import tools.jackson.databind.module.SimpleModule;

/**
 * Lets Jackson 3 (Spring Boot 4) write every event, snapshot and query result as JSON, and read events back, in the
 * same form as {@link OtedamaJackson2Module}. Your application supplies Jackson 3.
 *
 * <pre>{@code
 * JsonMapper json = JsonMapper.builder().addModule(new OtedamaJackson3Module()).build();
 * }</pre>
 *
 * <p>{@code findAndAddModules()} also finds it.
 */
public final class OtedamaJackson3Module extends SimpleModule {
    private static final long serialVersionUID = 1;

    /** Creates the module. */
    public OtedamaJackson3Module() {
        super("otedama");
        JsonForms.ALL.forEach(this::add);
        setMixInAnnotation(PoolEvent.class, JsonForms.TypedEvent.class);
        for (Class<?> event : JsonForms.eventTypes()) {
            registerSubtypes(new NamedType(event, event.getSimpleName()));
        }
    }

    private <T> void add(Form<T> form) {
        addSerializer(form.type(), new ValueSerializer<T>() {
            @Override
            public void serialize(T value, JsonGenerator out, SerializationContext context) {
                context.writeValue(out, form.writer().apply(value));
            }
        });
        Function<String, T> reader = form.reader();
        if (reader != null) {
            addDeserializer(form.type(), new ValueDeserializer<T>() {
                @Override
                public T deserialize(JsonParser in, DeserializationContext context) {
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
}
