package io.otedama.spi;

/** A journal cursor that wraps another and skips share records. */
final class SharelessCursor implements JournalCursor {
    private final JournalCursor all;

    SharelessCursor(JournalCursor all) {
        this.all = all;
    }

    @Override
    public boolean next() {
        boolean found;
        do {
            found = all.next();
        } while (found && all.record().type() == RecordType.SHARE);
        return found;
    }

    @Override
    public RecordView record() {
        return all.record();
    }

    @Override
    public void close() {
        all.close();
    }
}
