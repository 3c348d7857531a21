package io.otedama.pool.backup;

import io.otedama.health.HealthCode;
import io.otedama.internal.KeyCopies;
import io.otedama.internal.Log;
import io.otedama.internal.WholeFile;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.security.RepeatLog;
import io.otedama.spi.ComponentHealth;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the key files for the backup, and substitutes the last good content for one that is missing, empty or unreadable.
 * {@link DataDirectory#KEY_COPIES} keeps that content across restarts. Thread-safe.
 *
 * <p>A key that others have pinned is generated again only once its {@linkplain KeyCopies copy} is deleted too. If it
 * disappears under a running pool, the backup keeps it even after another has taken its place. New
 * credentials always count, because the old ones would undo later revocations.
 */
final class KeyFileWatch {
    private final RepeatLog repeats = new RepeatLog(Log.of(KeyFileWatch.class));
    private final Path data;
    private final Path copies;
    private final List<Key> keys;
    private volatile List<String> problems = List.of();

    KeyFileWatch(Path data) {
        this.data = data;
        this.copies = DataDirectory.KEY_COPIES.in(data);
        this.keys = KeyFiles.NAMES.stream().map(Key::new).toList();
    }

    /** Returns what the backup should have. */
    synchronized KeyFiles read() {
        Map<String, ByteBuffer> contents = new TreeMap<>();
        List<String> found = new ArrayList<>();
        for (Key key : keys) {
            byte[] content = key.read(found);
            if (content != null) {
                contents.put(key.name, ByteBuffer.wrap(content));
            }
        }
        problems = List.copyOf(found);
        return new KeyFiles(contents);
    }

    /** Adds any lost keys to the backup's health. A problem that it already has remains the cause. */
    ComponentHealth addTo(ComponentHealth backup) {
        if (!problems.isEmpty()) {
            var unused = read(); // A start generates its keys after the first upload.
        }
        List<String> current = problems;
        if (current.isEmpty()) {
            return backup;
        }
        String detail = "in " + data + ", " + String.join("; ", current);
        if (backup.status() != ComponentHealth.Status.UP) {
            return backup.saying(backup.status(), backup.detail() + "; " + detail);
        }
        return backup.saying(ComponentHealth.Status.DEGRADED, detail)
                .dueTo(
                        HealthCode.KEY_FILE_LOST,
                        "Copy the file back from key-copies in the data directory, or from a restore into another"
                                + " directory, and restart. To give the key up instead, delete it from key-copies and"
                                + " restart.");
    }

    private static byte @Nullable [] contentOf(Path file) {
        try {
            byte[] content = Files.isRegularFile(file) ? Files.readAllBytes(file) : new byte[0];
            for (byte each : content) {
                if (each != 0 && !Character.isWhitespace(each)) {
                    return content;
                }
            }
            return null;
        } catch (IOException e) {
            return null;
        }
    }

    private final class Key {
        private final String name;
        private final Path copy;
        private final Path lostCopy;
        private byte @Nullable [] lastGood;
        private byte @Nullable [] lost;
        private boolean wasPresent;

        Key(String name) {
            this.name = name;
            this.copy = KeyCopies.latest(data.resolve(name));
            this.lostCopy = KeyCopies.lost(data.resolve(name));
            this.lastGood = contentOf(copy);
            this.lost = contentOf(lostCopy);
        }

        byte @Nullable [] read(List<String> found) {
            Path file = data.resolve(name);
            boolean exists = Files.exists(file);
            byte[] content = contentOf(file);
            try {
                if (content == null) {
                    onAbsent();
                } else {
                    onPresent(content);
                }
            } catch (IOException e) {
                repeats.warn(name, "Failed to update the copy of " + name + " in " + copies + ": " + e);
            }

            if (content == null && (exists || lastGood != null || lost != null)) {
                found.add(name + (exists ? " is empty or unreadable" : " is missing"));
            } else if (lost != null) {
                found.add(name + " was lost, and another has taken its place");
            }
            return lost == null ? lastGood : lost;
        }

        private void forget() throws IOException {
            lastGood = null;
            Files.deleteIfExists(copy);
        }

        private void onAbsent() throws IOException {
            if (wasPresent && lost == null && KeyFiles.isPinned(name)) {
                lost = lastGood;
                Files.move(copy, lostCopy, StandardCopyOption.ATOMIC_MOVE);
            }
        }

        private void onPresent(byte[] content) throws IOException {
            if (name.equals(KeyFiles.TOKEN_KEY) && !Arrays.equals(content, lastGood)) {
                keys.get(KeyFiles.NAMES.indexOf(KeyFiles.REVOKED_TOKENS)).forget(); // A new key revokes every token.
            }
            wasPresent = true;
            lastGood = content;
            if (!Arrays.equals(content, contentOf(copy))) {
                if (!Files.isDirectory(copies)) {
                    Files.createDirectory(copies, WholeFile.ownerOnlyDirectory(copies));
                }
                WholeFile.writeSecret(copy, content);
            }
            if (Arrays.equals(content, lost)) {
                lost = null;
                Files.deleteIfExists(lostCopy);
            }
        }
    }
}
