package io.otedama.gateway.http;

import io.otedama.error.ConfigurationException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The operator's logo, held in memory. Its type is taken from its content, so a misnamed file still works. Immutable. */
public final class Logo {
    private static final int MAX_BYTES = 1 << 20;
    private static final String KEY = "dashboard.logo";
    private static final String REMEDY = "Name a PNG, JPEG, WebP, GIF or SVG image of at most 1 MiB";

    private final byte[] bytes;
    private final String type;

    private Logo(byte[] bytes, String type) {
        this.bytes = bytes;
        this.type = type;
    }

    /**
     * @throws ConfigurationException if the file cannot be read, is too large or is not an image
     */
    public static Logo read(Path file) {
        if (!Files.isRegularFile(file)) {
            throw new ConfigurationException(KEY, file + " is not a file", REMEDY);
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new ConfigurationException(KEY, file + " is too large", REMEDY);
            }
            return new Logo(bytes, typeOf(file, new String(bytes, StandardCharsets.ISO_8859_1)));
        } catch (IOException e) {
            throw new ConfigurationException(KEY, file + " cannot be read: " + e, "Let the pool's user read it");
        }
    }

    private static String typeOf(Path file, String content) {
        if (content.startsWith("PNG", 1)) {
            return "image/png";
        } else if (content.startsWith("\u00ff\u00d8\u00ff")) {
            return "image/jpeg";
        } else if (content.startsWith("RIFF") && content.startsWith("WEBP", 8)) {
            return "image/webp";
        } else if (content.startsWith("GIF8")) {
            return "image/gif";
        } else if (content.contains("<svg")) {
            return "image/svg+xml";
        }
        throw new ConfigurationException(KEY, file + " is not an image of a supported type", REMEDY);
    }

    byte[] bytes() {
        return bytes.clone();
    }

    String type() {
        return type;
    }
}
