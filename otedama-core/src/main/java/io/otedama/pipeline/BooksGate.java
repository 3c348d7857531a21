package io.otedama.pipeline;

import io.otedama.accounting.Accounting;
import io.otedama.annotation.Internal;
import io.otedama.internal.Answers;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordView;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Books that change with the pool's journal: those of its own chain, or of one that is mined along. Any thread but the pipeline's own. */
@Internal
public interface BooksGate {
    /**
     * Puts a record about these books into the order of all things.
     *
     * @param record finished, but for its sequence; not to be touched afterwards
     * @return completes with the sequence once the record is durable; exceptionally when it could not be kept, or the books refuse it
     */
    CompletableFuture<Long> publish(RecordView record);

    /** Reads the books between two records, on the thread that owns them. */
    <T extends @Nullable Object> CompletableFuture<T> query(Function<Accounting, T> question);

    /**
     * As {@link #query}, and waits for the answer.
     *
     * @throws io.otedama.error.PoolException when there is none
     */
    default <T extends @Nullable Object> T ask(Function<Accounting, T> question) {
        return Answers.await(query(question), "the books do not answer; the pool is overloaded or has stopped");
    }

    /**
     * As {@link #publish}, and waits until the record is durable.
     *
     * @return its sequence
     * @throws io.otedama.error.PoolException when the journal or the books refuse it, or do not answer
     */
    default long write(RecordView record) {
        String type = record.type().name().toLowerCase(Locale.ROOT);
        return Answers.await(publish(record), "the journal does not take the " + type + " record");
    }

    /** What was recorded about them. */
    JournalSource journal();
}
