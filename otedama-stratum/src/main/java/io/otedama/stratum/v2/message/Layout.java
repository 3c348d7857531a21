package io.otedama.stratum.v2.message;

import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.frame.FrameWriter;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The wire layout of a message type, derived from the components of its record. */
final class Layout {
    private static final Map<Class<?>, Layout> BY_MESSAGE_CLASS =
            Stream.of(MessageType.values()).collect(Collectors.toMap(MessageType::message, Layout::new));

    private final MessageType type;
    private final Field[] fields;
    private final Constructor<?> constructor;

    /**
     * One field of a message.
     *
     * @param name as the specification spells it, such as {@code min_ntime}
     */
    private record Field(String name, FieldType type, Method value) {
        static Field of(RecordComponent component) {
            As as = component.getAnnotation(As.class);
            return new Field(
                    component.getName().replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT),
                    as == null ? FieldType.defaultFor(component.getType()) : as.value(),
                    component.getAccessor());
        }
    }

    private Layout(MessageType type) {
        this.type = type;
        this.fields =
                Stream.of(type.message().getRecordComponents()).map(Field::of).toArray(Field[]::new);
        this.constructor = type.message().getConstructors()[0];
    }

    static Layout of(Class<?> message) {
        return Objects.requireNonNull(BY_MESSAGE_CLASS.get(message), "a message record has no MessageType");
    }

    void write(Message message, FrameWriter out) {
        type.begin(out);
        for (Field field : fields) {
            try {
                field.type.put(out, field.value.invoke(message));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot read field " + field.name, e);
            }
        }
        out.end();
    }

    Object read(MessageReader in) throws FrameException {
        Object[] values = new Object[fields.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = fields[i].type.get(in, fields[i].name);
        }
        try {
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot construct " + type, e);
        }
    }

    /** Lists the fields as the specification does: {@code channel_id U32, maximum_target U256}. */
    @Override
    public String toString() {
        return Stream.of(fields).map(field -> field.name + " " + field.type).collect(Collectors.joining(", "));
    }
}
