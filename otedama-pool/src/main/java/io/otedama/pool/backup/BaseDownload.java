package io.otedama.pool.backup;

import io.otedama.internal.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes the files of one base for a restore. */
record BaseDownload(BackupStore store, Base base, RestoreDestination destination) {

    interface DamageListener {
        /** Throws to end the download. Otherwise the file is left out. */
        void onDamage(Path file, DamagedObjectException damage) throws DamagedObjectException;
    }

    void run(DamageListener listener) throws IOException {
        // The journal comes last, so that little is wasted if another file rules this base out.
        List<Base.File> files = base.files().stream()
                .sorted(Comparator.comparing(file -> SkippedFiles.isEssential(Path.of(file.path()))))
                .toList();
        List<String> chunks =
                files.stream().flatMap(file -> file.chunks().stream()).toList();
        try (Prefetch<String, byte[]> contents =
                new Prefetch<>(chunks, chunk -> store.get(Base.CHUNK_FOLDER + chunk))) {
            for (Base.File entry : files) {
                Path name = Path.of(entry.path()).normalize();
                if (name.getRoot() != null
                        || name.startsWith("..")
                        || name.toString().isEmpty()) {
                    throw new DamagedObjectException(base.objectName(), "lists a file outside the data directory");
                }
                Path file = destination.staged(name);
                Path folder = Objects.requireNonNull(file.getParent());
                Files.createDirectories(folder, WholeFile.ownerOnlyDirectory(folder));
                DamagedObjectException damage = write(file, entry.chunks().size(), contents);
                if (damage != null) {
                    Files.delete(file);
                    listener.onDamage(name, damage);
                }
                WholeFile.fsyncDirectory(folder);
            }
        }
    }

    /** Takes all of the file's chunks even if one is damaged, and returns that damage. */
    private static @Nullable DamagedObjectException write(Path file, int chunks, Prefetch<String, byte[]> contents)
            throws IOException {
        DamagedObjectException damage = null;
        try (FileChannel out = FileChannel.open(
                file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), WholeFile.ownerOnly(file))) {
            for (int i = 0; i < chunks; i++) {
                try {
                    for (ByteBuffer content = ByteBuffer.wrap(contents.next()); content.hasRemaining(); ) {
                        out.write(content);
                    }
                } catch (DamagedObjectException e) {
                    damage = e;
                }
            }
            out.force(true);
        }
        return damage;
    }
}
