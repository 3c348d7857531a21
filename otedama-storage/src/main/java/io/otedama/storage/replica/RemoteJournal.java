package io.otedama.storage.replica;

import io.otedama.storage.journal.ReadOnlyDisk;
import io.otedama.storage.replica.JournalRequest.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.List;

/** A read-only view of another cluster node's journal directory. */
final class RemoteJournal extends ReadOnlyDisk {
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
    protected long sizeOf(String name) throws IOException {
        return request(Kind.SIZE, 0, name).getLong();
    }

    @Override
    protected ByteBuffer pieceAt(String name, long position) throws IOException {
        return request(Kind.BYTES, position, name);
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
}
