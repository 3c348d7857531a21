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
    private final String member;
    private final Answers answers;

    RemoteJournal(String member, Answers answers) {
        this.member = member;
        this.answers = answers;
    }

    /** Sends a request to the remote node and returns its response. */
    interface Answers {
        ByteBuffer answer(JournalRequest question) throws IOException;
    }

    private ByteBuffer ask(Kind kind, long position, String name) throws IOException {
        ByteBuffer answer = answers.answer(new JournalRequest(kind, position, name));
        if (answer.get() == 0) {
            throw new NoSuchFileException(describe(name));
        }
        return answer;
    }

    @Override
    public List<String> list() throws IOException {
        return StandardCharsets.UTF_8
                .decode(ask(Kind.FILES, 0, ""))
                .toString()
                .lines()
                .toList();
    }

    @Override
    public JournalFile open(String name, boolean writable) throws IOException {
        long size = ask(Kind.SIZE, 0, name).getLong();
        return new RemoteFile(this, name, size);
    }

    private record RemoteFile(RemoteJournal journal, String name, long size) implements JournalFile {
        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            int before = target.remaining();
            long at = position;
            while (target.hasRemaining()) {
                ByteBuffer bytes = journal.ask(Kind.BYTES, at, name);
                if (!bytes.hasRemaining()) {
                    break;
                }
                bytes.limit(Math.min(bytes.limit(), bytes.position() + target.remaining()));
                at += bytes.remaining();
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
        return "of cluster node " + member + (name.isEmpty() ? "" : "/" + name);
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
