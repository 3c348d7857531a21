package io.otedama.storage.journal;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Delegates to another file, as a base for tests that override single operations. */
class PassedFile implements JournalFile {
    private final JournalFile file;

    PassedFile(JournalFile file) {
        this.file = file;
    }

    @Override
    public void write(ByteBuffer bytes, long position) throws IOException {
        file.write(bytes, position);
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        return file.read(target, position);
    }

    @Override
    public void force() throws IOException {
        file.force();
    }

    @Override
    public void truncate(long size) throws IOException {
        file.truncate(size);
    }

    @Override
    public long size() throws IOException {
        return file.size();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
