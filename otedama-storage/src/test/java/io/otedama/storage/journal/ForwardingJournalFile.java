package io.otedama.storage.journal;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Delegates to another file, as a base for tests that override single operations. */
class ForwardingJournalFile implements JournalFile {
    private final JournalFile delegate;

    ForwardingJournalFile(JournalFile delegate) {
        this.delegate = delegate;
    }

    @Override
    public void write(ByteBuffer bytes, long position) throws IOException {
        delegate.write(bytes, position);
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        return delegate.read(target, position);
    }

    @Override
    public void force() throws IOException {
        delegate.force();
    }

    @Override
    public void truncate(long size) throws IOException {
        delegate.truncate(size);
    }

    @Override
    public long size() throws IOException {
        return delegate.size();
    }

    @Override
    public void close() throws IOException {
        delegate.close();
    }
}
