package io.otedama.pool.backup;

import io.otedama.internal.Log;
import io.otedama.internal.WholeFile;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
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
    private static final Log LOG = Log.of(KeyFiles.class);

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

    /** Returns whether others pin this key, so that all nodes of a cluster need the same. Credentials are in its journal. */
    static boolean isPinned(String name) {
        return name.endsWith(".key");
    }

    /** Gives a cluster node the pinned keys. One of its own that differs is kept under another name. */
    void copyPinnedTo(Path data) throws IOException {
        for (String name : NAMES) {
            ByteBuffer content = contents.get(name);
            Path file = data.resolve(name);
            if (content == null || !isPinned(name)) {
                continue;
            }
            if (Files.exists(file)) {
                if (Arrays.equals(Files.readAllBytes(file), bytesOf(content))) {
                    continue;
                }
                Path kept = Files.move(file, data.resolve(name + ".replaced"), StandardCopyOption.REPLACE_EXISTING);
                LOG.warn("This node's {} differs from the pool's, and is now in {}", name, kept);
            }
            WholeFile.writeSecret(file, bytesOf(content));
            LOG.info("Fetched {} from the backup", name);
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
