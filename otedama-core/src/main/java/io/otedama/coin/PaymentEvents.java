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
    private final BooksGate ledger;
    private final String chain;
    private final PoolClock clock;
    private final Consumer<PoolEvent> events;

    public PaymentEvents(BooksGate ledger, String chain, PoolClock clock, Consumer<PoolEvent> events) {
        this.ledger = ledger;
        this.chain = chain;
        this.clock = clock;
        this.events = events;
    }

    @Override
    public CompletableFuture<Long> publish(RecordView record) {
        if (record instanceof PaymentIntentRecord intent) {
            return publish(record, books -> eventOf(intent, books));
        }
        if (record instanceof PaymentStatusRecord status) {
            return publish(record, books -> eventOf(status, books));
        }
        return ledger.publish(record);
    }

    /**
     * Publishes a record, then its event. The event is built first, because the ledger drops a payment's outputs when
     * the payment ends.
     */
    private CompletableFuture<Long> publish(RecordView record, Function<Accounting, PoolEvent> event) {
        CompletableFuture<PoolEvent> prepared = ledger.query(event);
        return ledger.publish(record).thenApply(sequence -> {
            var unused = prepared.thenAccept(events);
            return sequence;
        });
    }

    private PoolEvent eventOf(PaymentIntentRecord intent, Accounting books) {
        long id = intent.paymentId();
        Map<String, Long> amounts = amounts(
                IntStream.range(0, intent.outputs()).mapToObj(intent::output).toList(), books);
        return id > books.payments().lastId()
                ? new PoolEvent.PaymentCreated(clock.epochMillis(), chain, id, intent.txid(), amounts, intent.fee())
                : new PoolEvent.PaymentReplaced(clock.epochMillis(), chain, id, intent.txid(), amounts, intent.fee());
    }

    private PoolEvent eventOf(PaymentStatusRecord status, Accounting books) {
        long now = clock.epochMillis();
        long id = status.paymentId();
        Hash256 txid = status.txid();
        return switch (status.status()) {
            case BROADCAST -> new PoolEvent.PaymentBroadcast(now, chain, id, txid);
            case CONFIRMED -> new PoolEvent.PaymentConfirmed(now, chain, id, txid, amounts(outputs(id, books), books));
            case CONFLICTED -> new PoolEvent.PaymentConflicted(now, chain, id, txid);
            case CANCELLED -> new PoolEvent.PaymentCancelled(now, chain, id, txid);
            case UNDONE -> new PoolEvent.PaymentUndone(now, chain, id, txid);
        };
    }

    private static List<Output> outputs(long paymentId, Accounting books) {
        return books.payments().open().stream()
                .filter(payment -> payment.id() == paymentId)
                .flatMap(payment -> payment.outputs().stream())
                .toList();
    }

    private static Map<String, Long> amounts(List<Output> outputs, Accounting books) {
        return outputs.stream()
                .collect(Collectors.toMap(
                        output -> books.accounts().name(output.account()), Output::sent, Math::addExact));
    }

    @Override
    public <T extends @Nullable Object> CompletableFuture<T> query(Function<Accounting, T> question) {
        return ledger.query(question);
    }

    @Override
    public <T extends @Nullable Object> T ask(Function<Accounting, T> question) {
        return ledger.ask(question);
    }

    @Override
    public JournalSource journal() {
        return ledger.journal();
    }
}
