package io.otedama.gateway.alert;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.error.PoolException;
import io.otedama.internal.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A private JSON file with a format version and a list, which is replaced atomically. */
final class ListFile<T> {
    private static final int FORMAT = 1;
    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(
                    DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                    DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
                    DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final Path path;
    private final Class<T> type;

    private record Content<T>(int format, List<T> items) {
        private Content {
            items = List.copyOf(items);
        }
    }

    ListFile(Path path, Class<T> type) {
        this.path = path;
        this.type = type;
    }

    /** Returns no items if the file does not exist. */
    List<T> read() {
        if (Files.notExists(path)) {
            return List.of();
        }
        try {
            Content<T> content =
                    JSON.readValue(path.toFile(), JSON.getTypeFactory().constructParametricType(Content.class, type));
            if (content == null || content.format() != FORMAT) {
                throw new PoolException(path.getFileName() + " has an unknown format");
            }
            return content.items();
        } catch (IOException e) { // The cause may quote an address.
            throw new PoolException(path.getFileName() + " is damaged or unreadable");
        }
    }

    void write(List<T> items) {
        try {
            WholeFile.writeSecret(path, JSON.writeValueAsBytes(new Content<>(FORMAT, items)));
        } catch (IOException e) {
            throw new PoolException(path.getFileName() + " cannot be written", e);
        }
    }
}
