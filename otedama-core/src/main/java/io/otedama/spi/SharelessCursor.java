package io.otedama.spi;

/** A journal cursor that wraps another and skips share records. */
final class SharelessCursor implements JournalCursor {
    private final JournalCursor delegate;

    SharelessCursor(JournalCursor delegate) {
        this.delegate = delegate;
    }

    @Override
    public boolean next() {
        boolean found;
        do {
            found = delegate.next();
        } while (found && delegate.record().type() == RecordType.SHARE);
        return found;
    }

    @Override
    public RecordView record() {
        return delegate.record();
    }

    @Override
    public void close() {
        delegate.close();
    }
}
