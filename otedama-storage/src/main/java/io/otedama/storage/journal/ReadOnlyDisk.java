package io.otedama.storage.journal;

import io.otedama.annotation.Internal;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A directory that is kept elsewhere, and whose files are read in pieces. */
@Internal
public abstract class ReadOnlyDisk implements JournalDisk {
    protected ReadOnlyDisk() {}

    /** @throws java.nio.file.NoSuchFileException if the file does not exist */
    protected abstract long sizeOf(String name) throws IOException;

    /** Returns some of a file's bytes from a position on; none at its end. */
    protected abstract ByteBuffer pieceAt(String name, long position) throws IOException;

    @Override
    public final JournalFile open(String name, boolean writable) throws IOException {
        return new OpenFile(this, name, sizeOf(name));
    }

    private record OpenFile(ReadOnlyDisk disk, String name, long size) implements JournalFile {
        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            int before = target.remaining();
            long offset = position;
            while (target.hasRemaining()) {
                ByteBuffer bytes = disk.pieceAt(name, offset);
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
            // Nothing stays open between two reads.
        }
    }

    private static UnsupportedOperationException readOnly() {
        return new UnsupportedOperationException("this directory is read-only");
    }

    @Override
    public final void makeDirectory() {
        throw readOnly();
    }

    @Override
    public final JournalFile create(String name) {
        throw readOnly();
    }

    @Override
    public final void rename(String from, String to) {
        throw readOnly();
    }

    @Override
    public final void delete(String name) {
        throw readOnly();
    }

    @Override
    public final void forceDirectory() {
        throw readOnly();
    }

    @Override
    public final long freeBytes() {
        throw readOnly();
    }

    @Override
    public final AutoCloseable lock() {
        throw readOnly();
    }
}
