package io.otedama.storage.replica;

import io.otedama.storage.journal.JournalDisk;
import io.otedama.storage.journal.JournalFile;
import io.otedama.storage.replica.JournalRequest.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.List;

/** A read-only view of another cluster node's journal directory. */
final class RemoteJournal implements JournalDisk {
    private final String nodeName;
    private final Transport transport;

    RemoteJournal(String nodeName, Transport transport) {
        this.nodeName = nodeName;
        this.transport = transport;
    }

    /** Sends a request to the remote node and returns its response. */
    interface Transport {
        ByteBuffer send(JournalRequest request) throws IOException;
    }

    private ByteBuffer request(Kind kind, long position, String name) throws IOException {
        ByteBuffer response = transport.send(new JournalRequest(kind, position, name));
        if (response.get() == 0) {
            throw new NoSuchFileException(describe(name));
        }
        return response;
    }

    @Override
    public List<String> list() throws IOException {
        return StandardCharsets.UTF_8
                .decode(request(Kind.FILES, 0, ""))
                .toString()
                .lines()
                .toList();
    }

    @Override
    public JournalFile open(String name, boolean writable) throws IOException {
        long size = request(Kind.SIZE, 0, name).getLong();
        return new RemoteFile(this, name, size);
    }

    private record RemoteFile(RemoteJournal journal, String name, long size) implements JournalFile {
        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            int before = target.remaining();
            long offset = position;
            while (target.hasRemaining()) {
                ByteBuffer bytes = journal.request(Kind.BYTES, offset, name);
                if (!bytes.hasRemaining()) {
                    break;
                }
                bytes.limit(Math.min(bytes.limit(), bytes.position() + target.remaining()));
                offset += bytes.remaining();
                target.put(bytes);
            }
            return before - target.remaining();
        }

        @Override
        public void write(ByteBuffer bytes, long position) {
            throw readOnly();
        }

        @Override
        public void force() {
            throw readOnly();
        }

        @Override
        public void truncate(long length) {
            throw readOnly();
        }

        @Override
        public void close() {
            // The remote node closes the file after each request.
        }
    }

    /** Returns true, because the remote node always has its journal open for writing. */
    @Override
    public boolean isLocked() {
        return true;
    }

    @Override
    public String describe(String name) {
        return "of cluster node " + nodeName + (name.isEmpty() ? "" : "/" + name);
    }

    private static UnsupportedOperationException readOnly() {
        return new UnsupportedOperationException("another cluster node's journal is read-only");
    }

    @Override
    public void makeDirectory() {
        throw readOnly();
    }

    @Override
    public JournalFile create(String name) {
        throw readOnly();
    }

    @Override
    public void rename(String from, String to) {
        throw readOnly();
    }

    @Override
    public void delete(String name) {
        throw readOnly();
    }

    @Override
    public void forceDirectory() {
        throw readOnly();
    }

    @Override
    public long freeBytes() {
        throw readOnly();
    }

    @Override
    public AutoCloseable lock() {
        throw readOnly();
    }
}
