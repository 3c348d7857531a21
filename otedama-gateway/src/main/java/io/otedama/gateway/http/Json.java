package io.otedama.gateway.http;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.otedama.OpenRestore;
import io.otedama.Reconciliation;
import io.otedama.Trouble;
import io.otedama.gateway.auth.ApiKey;
import io.otedama.internal.Calls;
import io.otedama.spi.BackupPool;
import io.otedama.spi.PoolControl;
import java.io.IOException;

/** Reads and writes the API's JSON, with limits on what clients can send. Thread-safe. */
public final class Json {
    private static final int MAX_DEPTH = 16;

    private static final StreamReadConstraints LIMITS = StreamReadConstraints.builder()
            .maxNestingDepth(MAX_DEPTH)
            .maxStringLength(HttpLimits.MAX_BODY_BYTES)
            .maxNumberLength(40)
            .build();

    private static final ObjectMapper MAPPER = new ObjectMapper()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY) // A duplicate key is ambiguous.
            // A view's is-methods are helpers, not JSON fields.
            .setVisibility(PropertyAccessor.IS_GETTER, Visibility.NONE)
            .addMixIn(PoolControl.Ban.class, Moments.class)
            .addMixIn(PoolControl.StandingEvent.class, Moments.class)
            .addMixIn(PoolControl.Alarm.class, Moments.class)
            .addMixIn(BackupPool.class, Moments.class)
            .addMixIn(Trouble.class, Moments.class)
            .addMixIn(OpenRestore.class, Moments.class)
            .addMixIn(Reconciliation.class, Moments.class)
            .addMixIn(Reconciliation.Transaction.class, Moments.class)
            .addMixIn(ApiKey.class, OptionalNameMixIn.class);

    /**
     * Renames the time fields of engine records that are serialized directly: {@code untilMillis} to {@code untilAt}, {@code
     * epochMillis} to {@code at}.
     */
    @JsonNaming(TimeFieldNaming.class)
    private interface Moments {}

    @SuppressWarnings("serial") // It is never serialized.
    private static final class TimeFieldNaming extends PropertyNamingStrategies.NamingBase {
        @Override
        public String translate(String name) {
            return name.equals("epochMillis") ? "at" : name.replaceFirst("Millis$", "At");
        }
    }

    /**
     * A Jackson mix-in that leaves the {@code name} field out of the JSON when it is empty, as it is for an access
     * token.
     */
    private interface OptionalNameMixIn {
        @SuppressWarnings("UnusedMethod") // Jackson reads its annotation.
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String name();
    }

    private Json() {}

    public static byte[] bytes(Object value) {
        return Calls.withoutCheckedException(() -> MAPPER.writeValueAsBytes(value), "Failed to serialize a response");
    }

    public static String text(Object value) {
        return Calls.withoutCheckedException(() -> MAPPER.writeValueAsString(value), "Failed to serialize a response");
    }

    /**
     * Returns a factory for one message. A shared one would keep thousands of the clients' field names, and one without a
     * name table neither rejects invalid UTF-8 nor reports byte offsets.
     */
    static JsonFactory newParsers(StreamReadConstraints limits) {
        return JsonFactory.builder()
                .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                .streamReadConstraints(limits)
                .build();
    }

    /**
     * Parses a JSON object.
     *
     * @throws ProblemException if the bytes are not one
     */
    public static JsonNode object(byte[] bytes) {
        try (JsonParser parser = newParsers(LIMITS).createParser(bytes)) {
            JsonNode node = MAPPER.readTree(parser);
            if (node != null && node.isObject()) {
                return node;
            }
        } catch (IOException e) {
            // The cause is omitted because it quotes the body.
            throw ApiRequest.badRequest("the body is not valid JSON, or has a duplicate key");
        }
        throw ApiRequest.badRequest("the body must be a JSON object");
    }
}
