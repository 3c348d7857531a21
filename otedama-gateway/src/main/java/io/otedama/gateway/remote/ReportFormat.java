package io.otedama.gateway.remote;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.std.FromStringDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.event.PoolEvent;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Serializes reports as gzipped JSON. Unknown fields from a newer pool are ignored, and unknown event types are read as null. */
final class ReportFormat {
    private static final ObjectMapper JSON = new ObjectMapper()
            .setVisibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
            .setVisibility(PropertyAccessor.GETTER, Visibility.NONE)
            .setVisibility(PropertyAccessor.FIELD, Visibility.ANY)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_INVALID_SUBTYPE)
            .addMixIn(PoolEvent.class, Typed.class)
            .registerModule(stringCodecs());

    /** A Jackson mix-in that records an event's type. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.MINIMAL_CLASS)
    private interface Typed {}

    private ReportFormat() {}

    private static SimpleModule stringCodecs() {
        SimpleModule module = new SimpleModule();
        addStringCodec(module, Hash256.class, Hash256::ofDisplay);
        addStringCodec(module, Target.class, Target::ofHex);
        addStringCodec(module, Difficulty.class, Difficulty::of);
        return module;
    }

    private static <T> void addStringCodec(SimpleModule module, Class<T> type, Function<String, T> reader) {
        module.addSerializer(type, ToStringSerializer.instance);
        module.addDeserializer(type, new Reader<>(type, reader));
    }

    static byte[] write(Object report) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream zipped = new GZIPOutputStream(bytes)) {
            JSON.writeValue(zipped, report);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to serialize the pool's report", e);
        }
        return bytes.toByteArray();
    }

    /**
     * Parses a report.
     *
     * @throws IOException if the bytes are not a report that this version can read
     */
    static <T> T read(byte[] report, Class<T> type) throws IOException {
        try (GZIPInputStream unzipped = new GZIPInputStream(new ByteArrayInputStream(report))) {
            return JSON.readValue(unzipped, type);
        }
    }

    @SuppressWarnings("serial") // It is never serialized.
    private static final class Reader<T> extends FromStringDeserializer<T> {
        private final transient Function<String, T> reader;

        Reader(Class<T> type, Function<String, T> reader) {
            super(type);
            this.reader = reader;
        }

        @Override
        protected T _deserialize(String text, DeserializationContext context) {
            return reader.apply(text);
        }
    }
}
