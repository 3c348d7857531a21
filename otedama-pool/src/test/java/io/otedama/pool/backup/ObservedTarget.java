package io.otedama.pool.backup;

import io.otedama.spi.BackupTarget;
import io.otedama.storage.backup.DirectoryTarget;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A directory target that lets a test act, or fail, before and after each request. */
final class ObservedTarget implements BackupTarget {
    /** Receives a request as its verb and name, such as {@code put log/…}. */
    interface Observer {
        void on(String request) throws IOException;
    }

    volatile Observer before = request -> {};
    volatile Observer after = request -> {};
    private final BackupTarget target;

    ObservedTarget(Path directory) {
        target = new DirectoryTarget(directory);
    }

    @Override
    public String location() {
        return target.location();
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        before.on("put " + name);
        target.put(name, content);
        after.on("put " + name);
    }

    @Override
    public byte[] get(String name) throws IOException {
        before.on("get " + name);
        byte[] content = target.get(name);
        after.on("get " + name);
        return content;
    }

    @Override
    public List<String> list(String folder, int limit) throws IOException {
        before.on("list " + folder);
        List<String> names = target.list(folder, limit);
        after.on("list " + folder);
        return names;
    }

    @Override
    public void delete(String name) throws IOException {
        before.on("delete " + name);
        target.delete(name);
        after.on("delete " + name);
    }
}
