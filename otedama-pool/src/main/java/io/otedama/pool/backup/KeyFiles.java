package io.otedama.pool.backup;

import io.otedama.internal.WholeFile;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The keys and credentials in a data directory. They travel with the log, because a revoked credential must not come back
 * with a day-old base.
 *
 * @param contents by file name; a file that does not exist has no entry
 */
record KeyFiles(Map<String, ByteBuffer> contents) {
    static final String TOKEN_KEY = "gateway-token-key.json";
    static final String REVOKED_TOKENS = "gateway-revoked.json";
    static final List<String> NAMES = List.of(
            "region.key", "sv2-authority.key", "federation.key", "gateway-keys.json", TOKEN_KEY, REVOKED_TOKENS);

    /** Makes these the only key files of a directory. */
    void restoreTo(Path data) throws IOException {
        for (String name : NAMES) {
            ByteBuffer content = contents.get(name);
            Files.deleteIfExists(data.resolve(name));
            if (content != null) {
                WholeFile.writeSecret(data.resolve(name), bytesOf(content));
            }
        }
    }

    private static byte[] bytesOf(ByteBuffer content) {
        byte[] bytes = new byte[content.limit()];
        content.get(0, bytes);
        return bytes;
    }

    void write(StateWriter out) {
        out.putAll(new TreeMap<>(contents), (name, content) -> out.putText(name).putBytes(bytesOf(content)));
    }

    static KeyFiles read(StateReader in) {
        return new KeyFiles(in.getMap(in::getText, () -> ByteBuffer.wrap(in.getBytes())));
    }
}
