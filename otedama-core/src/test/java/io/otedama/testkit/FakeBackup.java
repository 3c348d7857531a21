package io.otedama.testkit;

import io.otedama.error.PoolException;
import io.otedama.spi.JournalBackup;
import io.otedama.spi.ShareJournal;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** A continuous backup that uploads only on request, and at once. */
public final class FakeBackup implements JournalBackup {
    /** Asked at each upload, which fails unless it returns true. */
    public volatile BooleanSupplier isReachable = () -> true;

    public volatile String location = "/backup";
    public volatile boolean isCurrent = true;

    public volatile Duration uploadAge = Duration.ZERO;

    private final ShareJournal journal;
    private volatile long backedUp;

    public FakeBackup(ShareJournal journal) {
        this.journal = journal;
    }

    @Override
    public String location() {
        return location;
    }

    @Override
    public long backedUpSequence() {
        return backedUp;
    }

    @Override
    public synchronized CompletableFuture<?> backUp() {
        if (backedUp < journal.durableSequence() && !isReachable.getAsBoolean()) {
            return CompletableFuture.failedFuture(new PoolException("the target is down"));
        }
        backedUp = journal.durableSequence();
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public Duration uploadAge() {
        return uploadAge;
    }

    @Override
    public boolean isCurrent() {
        return isCurrent;
    }
}
