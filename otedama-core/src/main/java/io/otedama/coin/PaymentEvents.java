package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Hash256;
import io.otedama.event.PoolEvent;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.JournalSource;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RecordView;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Wraps access to a coin's ledger in order to publish an event for each payment record, once that record is durable in
 * the journal. A listener therefore never sees a step that a crash could undo, and a replay publishes nothing.
 * Thread-safe.
 */
public final class PaymentEvents implements BooksGate {
    private final BooksGate delegate;
    private final String chain;
    private final PoolClock clock;
    private final Consumer<PoolEvent> events;

    public PaymentEvents(BooksGate delegate, String chain, PoolClock clock, Consumer<PoolEvent> events) {
        this.delegate = delegate;
        this.chain = chain;
        this.clock = clock;
        this.events = events;
    }

    @Override
    public CompletableFuture<Long> publish(RecordView record) {
        if (record instanceof PaymentIntentRecord intent) {
            return publish(record, accounting -> eventOf(intent, accounting));
        }
        if (record instanceof PaymentStatusRecord status) {
            return publish(record, accounting -> eventOf(status, accounting));
        }
        return delegate.publish(record);
    }

    /**
     * Publishes a record, then its event. The event is built first, because the ledger drops a payment's outputs when
     * the payment ends.
     */
    private CompletableFuture<Long> publish(RecordView record, Function<Accounting, PoolEvent> event) {
        CompletableFuture<PoolEvent> prepared = delegate.query(event);
        return delegate.publish(record).thenApply(sequence -> {
            var unused = prepared.thenAccept(events);
            return sequence;
        });
    }

    private PoolEvent eventOf(PaymentIntentRecord intent, Accounting accounting) {
        long id = intent.paymentId();
        Map<String, Long> amounts = amounts(
                IntStream.range(0, intent.outputs()).mapToObj(intent::output).toList(), accounting);
        return id > accounting.payments().lastId()
                ? new PoolEvent.PaymentCreated(clock.epochMillis(), chain, id, intent.txid(), amounts, intent.fee())
                : new PoolEvent.PaymentReplaced(clock.epochMillis(), chain, id, intent.txid(), amounts, intent.fee());
    }

    private PoolEvent eventOf(PaymentStatusRecord status, Accounting accounting) {
        long now = clock.epochMillis();
        long id = status.paymentId();
        Hash256 txid = status.txid();
        return switch (status.status()) {
            case BROADCAST -> new PoolEvent.PaymentBroadcast(now, chain, id, txid);
            case CONFIRMED ->
                new PoolEvent.PaymentConfirmed(now, chain, id, txid, amounts(outputs(id, accounting), accounting));
            case CONFLICTED -> new PoolEvent.PaymentConflicted(now, chain, id, txid);
            case CANCELLED -> new PoolEvent.PaymentCancelled(now, chain, id, txid);
            case UNDONE -> new PoolEvent.PaymentUndone(now, chain, id, txid);
        };
    }

    private static List<Output> outputs(long paymentId, Accounting accounting) {
        return accounting.payments().open().stream()
                .filter(payment -> payment.id() == paymentId)
                .flatMap(payment -> payment.outputs().stream())
                .toList();
    }

    private static Map<String, Long> amounts(List<Output> outputs, Accounting accounting) {
        return outputs.stream()
                .collect(Collectors.toMap(
                        output -> accounting.accounts().name(output.account()), Output::sent, Math::addExact));
    }

    @Override
    public <T extends @Nullable Object> CompletableFuture<T> query(Function<Accounting, T> query) {
        return delegate.query(query);
    }

    @Override
    public <T extends @Nullable Object> T ask(Function<Accounting, T> query) {
        return delegate.ask(query);
    }

    @Override
    public JournalSource journal() {
        return delegate.journal();
    }

    @Override
    public boolean isPoolClosed() {
        return delegate.isPoolClosed();
    }
}
