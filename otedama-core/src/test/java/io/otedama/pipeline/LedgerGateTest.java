package io.otedama.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.accounting.Accounting;
import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.internal.FutureResults;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordView;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the results and errors of blocking calls to the ledger. */
class LedgerGateTest {
    private static final RecordView RECORD =
            new ConfigRecord().encode(ByteBuffer.allocate(512).order(ByteOrder.LITTLE_ENDIAN), 1, "solo", "", 0, 0, "");

    private final CompletableFuture<Object> response = new CompletableFuture<>();

    /** A gate whose response the test completes. */
    private final BooksGate gate = new BooksGate() {
        @Override
        public CompletableFuture<Long> publish(RecordView record) {
            return response.thenApply(Long.class::cast);
        }

        @Override
        @SuppressWarnings("unchecked")
        public <T extends @Nullable Object> CompletableFuture<T> query(Function<Accounting, T> query) {
            return (CompletableFuture<T>) response;
        }

        @Override
        public JournalSource journal() {
            throw new IllegalStateException("nobody asks for it");
        }
    };

    @Test
    void returnsResponse() {
        response.complete(7L);
        assertThat(gate.<Long>ask(Accounting::lastSequence)).isEqualTo(7);
        assertThat(gate.write(RECORD)).isEqualTo(7);
    }

    @Test
    void journalFailureIsReportedAsCause() {
        response.completeExceptionally(new JournalException("full"));
        assertThatThrownBy(() -> gate.write(RECORD))
                .hasMessageContaining("config record")
                .hasCauseInstanceOf(JournalException.class);
    }

    @Test
    void exceptionOfQueryIsPropagatedUnchanged() {
        response.completeExceptionally(new PoolException("no such account"));
        assertThatThrownBy(() -> gate.ask(Accounting::lastSequence)).hasMessage("no such account");
    }

    @Test
    void stoppedPipelineLeavesWriteOutcomeUnknown() {
        response.completeExceptionally(new IllegalStateException("closed"));
        assertThatThrownBy(() -> gate.write(RECORD))
                .isExactlyInstanceOf(PoolException.class)
                .hasMessageContaining("config record");
    }

    @Test
    void timeoutThrowsWithGivenMessage() {
        assertThatThrownBy(() -> FutureResults.await(response, 1, "nobody is there"))
                .isExactlyInstanceOf(PoolException.class)
                .hasMessage("nobody is there");
    }

    @Test
    void interruptFlagIsPreserved() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> gate.ask(Accounting::lastSequence)).isExactlyInstanceOf(PoolException.class);
        assertThat(Thread.interrupted()).isTrue();
    }
}
