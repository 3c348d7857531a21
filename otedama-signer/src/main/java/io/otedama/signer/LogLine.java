package io.otedama.signer;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.otedama.chain.Hex;
import io.otedama.signer.policy.Event;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * One line of the signer's file. The CRC-32C covers the previous line's checksum and the rest of this line, so a
 * missing or moved line is detected too.
 *
 * <pre>
 * CHECKSUM TIME                 EVENT    COMPONENTS
 * 5d1c09e2 2027-01-05T10:00:00Z Refilled {"amount":13888}
 * </pre>
 */
record LogLine(String checksum, Instant time, Event event) {
    /** Stands in for the checksum before the first line, and identifies the format. */
    static final String HEADER = "otedama signer log 1";

    private static final ObjectMapper JSON = JsonMapper.builder(JsonFactory.builder()
                    .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES) // The pool chooses these names.
                    .build())
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .build();

    /** Returns the line's text, without a line feed. */
    static String format(String previousChecksum, Instant time, Event event) throws IOException {
        String content = time + " " + event.getClass().getSimpleName() + " " + JSON.writeValueAsString(event);
        return checksum(previousChecksum, content) + " " + content;
    }

    /** An intact line has an event that this version does not know. The message is its name. */
    static final class UnknownEventException extends Exception {
        private static final long serialVersionUID = 1L;

        UnknownEventException(String name) {
            super(name);
        }
    }

    /** Returns empty if the line is damaged. */
    static Optional<LogLine> parse(String previousChecksum, String text) throws IOException, UnknownEventException {
        String[] fields = text.split(" ", 4);
        if (fields.length == 4
                && fields[0].equals(checksum(previousChecksum, text.substring(fields[0].length() + 1)))) {
            for (Class<?> type : Event.class.getPermittedSubclasses()) {
                if (type.getSimpleName().equals(fields[2])) {
                    Event event = (Event) JSON.readValue(fields[3], type);
                    return Optional.of(new LogLine(fields[0], Instant.parse(fields[1]), event));
                }
            }
            throw new UnknownEventException(fields[2]);
        }
        return Optional.empty();
    }

    private static String checksum(String previous, String content) {
        CRC32C crc = new CRC32C();
        crc.update((previous + content).getBytes(StandardCharsets.UTF_8));
        return Hex.encode8((int) crc.getValue());
    }
}
