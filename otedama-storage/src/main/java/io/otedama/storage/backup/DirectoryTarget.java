package io.otedama.storage.backup;

import io.otedama.annotation.Internal;
import io.otedama.internal.Directories;
import io.otedama.internal.WholeFile;
import io.otedama.spi.BackupTarget;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A backup target in a directory on another disk. Each object is a file that only its owner can read. */
@Internal
public final class DirectoryTarget implements BackupTarget {
    private final Path root;

    public DirectoryTarget(Path root) {
        this.root = root.toAbsolutePath().normalize();
    }

    @Override
    public String location() {
        return root.toString();
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        requireRoot();
        Path file = root;
        for (Path part : Path.of(name)) {
            if (!file.equals(root)) {
                makeFolder(file);
            }
            file = file.resolve(part);
        }
        WholeFile.writeSecret(file, content);
    }

    /** Creates one level only, so that a root that has just disappeared is not created again. */
    private static void makeFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            try {
                Files.createDirectory(folder, WholeFile.ownerOnlyDirectory(folder));
            } catch (FileAlreadyExistsException e) {
                // Another thread or writer was quicker.
            }
            WholeFile.fsyncDirectory(folder.resolveSibling(""));
        }
    }

    @Override
    public byte[] get(String name) throws IOException {
        Path file = root.resolve(name);
        try {
            if (Files.size(file) > MAX_OBJECT_BYTES) {
                throw new IOException(file + " is larger than any object of a backup");
            }
            return Files.readAllBytes(file);
        } catch (NoSuchFileException e) {
            requireRoot();
            throw e;
        }
    }

    @Override
    public List<String> list(String folder, int limit) throws IOException {
        List<String> names = new ArrayList<>();
        collect(folder, limit, names);
        requireRoot();
        return names;
    }

    private void collect(String folder, int limit, List<String> names) throws IOException {
        List<String> entries = Directories.list(root.resolve(folder), "*").stream()
                .map(entry -> folder + entry.getFileName())
                .filter(name -> !name.endsWith(WholeFile.PART))
                .sorted()
                .toList();
        for (String name : entries) {
            if (names.size() == limit) {
                return;
            }
            if (Files.isDirectory(root.resolve(name))) {
                collect(name + "/", limit, names);
            } else {
                names.add(name);
            }
        }
    }

    @Override
    public void delete(String name) throws IOException {
        requireRoot();
        Path file = root.resolve(name);
        Files.deleteIfExists(file);
        if (Path.of(name).getNameCount() > 2) { // Each start has a folder of its own.
            try {
                Files.deleteIfExists(file.resolveSibling(""));
            } catch (DirectoryNotEmptyException e) {
                // It goes with its last object.
            }
        }
    }

    /** Returns whether the failure of one disk would take both this target and that directory, as far as the host shows. */
    public boolean sharesDeviceWith(Path data) throws IOException {
        requireRoot();
        return Disks.OF_HOST.areShared(root, data);
    }

    private void requireRoot() throws IOException {
        if (!Files.isDirectory(root)) {
            throw new IOException(root + " is not a directory that this user can access; mount or create it");
        }
    }
}
