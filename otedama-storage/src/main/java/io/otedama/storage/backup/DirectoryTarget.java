package io.otedama.storage.backup;

import io.otedama.annotation.Internal;
import io.otedama.internal.WholeFile;
import io.otedama.spi.BackupTarget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A backup target in a directory on another disk. Each object is a file that only its owner can read. */
@Internal
public final class DirectoryTarget implements BackupTarget {
    private static final Pattern NAME_PART = Pattern.compile("[A-Za-z0-9-]+");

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
        // An upload that has missed its deadline may continue beside its retry.
        WholeFile.writeSecretConcurrently(file, content);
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
        return list(folder, limit, name -> true);
    }

    /**
     * Lists without touching foreign entries, such as the index folders of a NAS, which may be unreadable.
     *
     * @param mayBeOwn tests the name of an object or of a folder, with its slash
     */
    public List<String> list(String folder, int limit, Predicate<String> mayBeOwn) throws IOException {
        List<String> names = new ArrayList<>();
        collect(folder, limit, mayBeOwn, names);
        requireRoot();
        return names;
    }

    private void collect(String folder, int limit, Predicate<String> mayBeOwn, List<String> names) throws IOException {
        for (String name : entries(folder)) {
            if (names.size() == limit) {
                return;
            }
            if (mayBeOwn.test(name) && !Files.isDirectory(root.resolve(name))) {
                names.add(name);
            } else if (mayBeOwn.test(name + "/")) {
                collect(name + "/", limit, mayBeOwn, names);
            }
        }
    }

    /** Only a folder that is known to be absent counts as empty; one that fails could hide the end of the log. */
    private List<String> entries(String folder) throws IOException {
        try (Stream<Path> entries = Files.list(root.resolve(folder))) {
            return entries.map(entry -> String.valueOf(entry.getFileName()))
                    .filter(NAME_PART.asMatchPredicate())
                    .map(name -> folder + name)
                    .sorted()
                    .toList();
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw e.getCause();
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
            } catch (IOException e) {
                // It goes with its last object. Network shares differ in how they report that it is not empty.
            }
        }
    }

    /** Returns whether the failure of one disk would take both this target and that directory, as far as the host shows. */
    public boolean sharesDeviceWith(Path data) throws IOException {
        requireRoot();
        return Disks.OF_HOST.areShared(root, data);
    }

    public boolean exists() {
        return Files.isDirectory(root);
    }

    private void requireRoot() throws IOException {
        if (!exists()) {
            throw new IOException(root + " is not a directory that this user can access; mount or create it");
        }
    }
}
