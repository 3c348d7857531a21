package io.otedama.payment.context;

import static io.otedama.operation.Operation.PAYOUT_STATUS;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.MinerScripts;
import io.otedama.accounting.RestoreState;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.internal.ComputedMap;
import io.otedama.internal.FutureResults;
import io.otedama.internal.Interrupts;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.Log;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.JournalSource;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentIntentRecord.Input;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.PaymentStatusRecord.Status;
import io.otedama.spi.PoolClock;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.RecordView;
import io.otedama.spi.WalletTransaction;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The payment code's access to the ledger and journal of one coin. Queries and writes pass through the pipeline in
 * order, so a query sees the effect of every earlier write. If a status record is lost, the next iteration of the
 * payout loop writes it again. Thread-safe; methods block.
 */
public final class PaymentLedger {
    private static final Log LOG = Log.of(PaymentLedger.class);

    /** The timeout for a query or a write. */
    public static final long TIMEOUT_MS = FutureResults.DEFAULT_TIMEOUT_MS;

    /** The limit on open payments, whose transactions the ledger keeps in memory. */
    public static final int MAX_OPEN = 64;

    /** How many transfers share a flush. More would keep shares out of the pipeline for too long. */
    public static final int GROUP_SIZE = 256;

    private static final int MAX_WATCHED_MATURE_BLOCKS = 256;

    private final BooksGate pipeline;
    private final Supplier<Optional<byte[]>> oldestState;
    private final Network network;
    private final PoolClock clock;
    private final long timeoutMs;
    private final Log logger;
    private final LedgerHistory history;

    public PaymentLedger(BooksGate pipeline, Network network, PoolClock clock, long timeoutMs) {
        this(pipeline, Optional::empty, network, clock, timeoutMs);
    }

    /** @param oldestState loads the oldest ledger state from which a pruned journal can be replayed */
    public PaymentLedger(
            BooksGate pipeline,
            Supplier<Optional<byte[]>> oldestState,
            Network network,
            PoolClock clock,
            long timeoutMs) {
        this.oldestState = oldestState;
        this.pipeline = pipeline;
        this.network = network;
        this.clock = clock;
        this.timeoutMs = timeoutMs;
        this.logger = isCopy() ? Log.NONE : LOG; // Nothing really happens to a copy.
        this.history = new LedgerHistory(this, pipeline, oldestState);
    }

    /** Copies the ledger as it is now. The caller must close the copy. */
    public LedgerCopy copy() {
        return new LedgerCopy(pipeline.journal(), query(Accounting::state));
    }

    /** Returns the same access to a copy of this ledger. */
    PaymentLedger on(LedgerCopy copy) {
        return new PaymentLedger(copy, oldestState, network, clock, timeoutMs);
    }

    private boolean isCopy() {
        return pipeline instanceof LedgerCopy;
    }

    public JournalSource journal() {
        return pipeline.journal();
    }

    public LedgerHistory history() {
        return history;
    }

    public Network network() {
        return network;
    }

    public PoolClock clock() {
        return clock;
    }

    /** The outcome of a journal write. */
    public enum WriteResult {
        DURABLE,
        /** The record was not stored and never will be. */
        REFUSED,
        /** The record may or may not have been stored; query the ledger to find out. */
        UNKNOWN
    }

    public WriteResult publish(RecordView record) {
        return await(append(record));
    }

    /** Starts a write, whose result {@link #await} returns. */
    public CompletableFuture<Long> append(RecordView record) {
        return pipeline.publish(record);
    }

    public WriteResult await(CompletableFuture<Long> write) {
        try {
            Interrupts.get(write, timeoutMs);
            return WriteResult.DURABLE;
        } catch (ExecutionException e) {
            return e.getCause() instanceof JournalException ? WriteResult.REFUSED : WriteResult.UNKNOWN;
        } catch (TimeoutException e) {
            return WriteResult.UNKNOWN;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return WriteResult.UNKNOWN;
        }
    }

    /**
     * Writes a record durably.
     *
     * @param description describes the record in the error message
     * @throws JournalException if it may not have been stored
     */
    public void writeDurably(RecordView record, String description) {
        WriteResult result = publish(record);
        if (result != WriteResult.DURABLE) {
            String outcome = result == WriteResult.REFUSED ? "did not store " : "may not have stored ";
            throw new JournalException("the journal " + outcome + description + "; check the journal's health");
        }
    }

    public boolean isPoolClosed() {
        return pipeline.isPoolClosed();
    }

    /** Creates the intent record for a transaction that the pool is about to broadcast. */
    public PaymentIntentRecord intent(long id, PreparedTransaction t, List<Output> outputs) {
        WalletTransaction transaction = new WalletTransaction(t.txid(), t.raw(), t.inputs(), t.outputs(), t.fee());
        return intent(clock.epochMillis(), id, transaction, outputs);
    }

    public static PaymentIntentRecord intent(long epochMillis, long id, WalletTransaction t, List<Output> outputs) {
        List<Input> spent =
                t.inputs().stream().map(i -> new Input(i.txid(), i.index())).toList();
        int length = PaymentIntentRecord.bytes(spent.size(), outputs.size(), t.raw().length);
        return new PaymentIntentRecord()
                .encode(LittleEndian.bytes(length), epochMillis, id, t.txid(), t.fee(), spent, outputs, t.raw());
    }

    /**
     * Journals a transaction that the pool did not send as a new payment, and returns its id.
     *
     * @throws JournalException if it may not have been stored
     */
    public long recordExternalPayment(long epochMillis, WalletTransaction sent, List<Output> outputs) {
        long id = lastPaymentId() + 1;
        writeDurably(intent(epochMillis, id, sent, outputs), "the booking of transaction " + sent.txid());
        return id;
    }

    /** Journals a new status, unless the payment already has it. */
    public void recordStatus(Payment payment, Status status, int confirmations, Hash256 txid) {
        if (payment.status() != status) {
            recordStatus(payment.id(), status, confirmations, txid);
            logLine(txid).log("payment {} is {}", payment.id(), status);
        }
    }

    /** Starts a log line about a payment. It names the chain because each coin numbers its payments from 1. */
    public Log.Line logLine(Hash256 txid) {
        return logger.atInfo().addKeyValue("chain", network.name()).addKeyValue("txid", txid);
    }

    /**
     * Journals a payment's status.
     *
     * @throws JournalException if it may not have been stored
     */
    public void recordStatus(long paymentId, Status status, int confirmations, Hash256 txid) {
        PaymentStatusRecord record = new PaymentStatusRecord()
                .encode(
                        LittleEndian.bytes(PaymentStatusRecord.BYTES),
                        clock.epochMillis(),
                        paymentId,
                        status,
                        confirmations,
                        txid);
        writeDurably(record, "status " + status + " of payment " + paymentId);
    }

    /**
     * Reopens a final payment that has left the chain.
     *
     * @throws JournalException if that may not have been stored
     */
    public void reopen(long paymentId, Hash256 txid) {
        recordStatus(paymentId, Status.UNDONE, 0, txid);
        logger.warn(
                "A reorganisation removed {} payment {} (transaction {}) from the chain after it was final;"
                        + " it is pending again and will be rebroadcast",
                network.name(),
                paymentId,
                txid);
    }

    /**
     * Journals a manual payment, which has no inputs and is final at once.
     *
     * @throws JournalException if it may not have been stored
     */
    public void recordManualPayment(Hash256 txid, List<Output> outputs) {
        long deductedFee =
                outputs.stream().mapToLong(o -> o.debited() - o.sent()).sum();
        WalletTransaction placeholder = new WalletTransaction(txid, new byte[0], List.of(), List.of(), deductedFee);
        recordStatus(recordExternalPayment(clock.epochMillis(), placeholder, outputs), Status.CONFIRMED, 0, txid);
    }

    /**
     * Charges the pool with a transaction fee that no payment record has, unless that is 0.
     *
     * @throws JournalException if it may not have been stored
     */
    public void recordPoolFee(Hash256 txid, long fee) {
        if (fee > 0) {
            String reason = "fee of transaction " + txid;
            ByteBuffer bytes = LittleEndian.bytes(64 + reason.length());
            writeDurably(
                    new CorrectionRecord()
                            .encode(
                                    bytes,
                                    clock.epochMillis(),
                                    fee,
                                    name(AccountTable.POOL),
                                    name(AccountTable.CHAIN),
                                    reason),
                    "the " + reason);
        }
    }

    /** Notes that the node rejects every payment to this account. Losing the note only costs another attempt. */
    public void recordRejectedPayee(int account, String reason) {
        publish(new PaymentNoteRecord().encodeRefused(noteBuffer(), clock.epochMillis(), account, reason));
    }

    /**
     * Notes that a transaction or a lost block must no longer hold payouts.
     *
     * @throws JournalException if that may not have been stored
     */
    public void recordIgnored(Hash256 id, String reason) {
        writeDurably(
                new PaymentNoteRecord().encodeIgnored(noteBuffer(), clock.epochMillis(), id, reason),
                "the decision to ignore " + id);
    }

    private static ByteBuffer noteBuffer() {
        return LittleEndian.bytes(PaymentNoteRecord.maxBytes());
    }

    /**
     * Returns the open payment with this id.
     *
     * @throws PoolException if there is none
     */
    public Payment open(long paymentId) {
        return open().stream()
                .filter(p -> p.id() == paymentId)
                .findFirst()
                .orElseThrow(() -> new PoolException("there is no open payment " + paymentId + "; "
                        + PAYOUT_STATUS.command().coin(network) + " lists them"));
    }

    public List<Payment> open() {
        return query(accounting -> accounting.payments().open());
    }

    /** Returns the open payments and the final ones that the ledger state retains, oldest first. */
    public List<Payment> recentPayments() {
        return Stream.concat(open().stream(), lastConfirmed().values().stream().flatMap(List::stream))
                .sorted(Comparator.comparingLong(Payment::id))
                .toList();
    }

    public long lastPaymentId() {
        return query(accounting -> accounting.payments().lastId());
    }

    /**
     * Returns when the last wallet payment was created, or when payouts were enabled if there is none yet; 0 if neither
     * is known.
     */
    public long lastPaymentMillis() {
        return query(accounting -> accounting.payments().lastMillis());
    }

    public RestoreState restore() {
        return query(Accounting::restore);
    }

    /**
     * Records that the restored ledger is reconciled, which clears {@link RestoreState#isUnreconciled}. A journal in an older
     * format cannot record that, and is compared again.
     */
    public void markReconciled() {
        if (query(accounting ->
                accounting.tracksRestores() && accounting.restore().isUnreconciled())) {
            if (query(accounting ->
                    accounting.supportsAccounts() && accounting.restore().isMarked())) {
                // This note suspends transfers, and no start would write it after the next one.
                writeDurably(PaymentNoteRecord.restored(clock.epochMillis()), "the restore");
            }
            writeDurably(PaymentNoteRecord.reconciled(clock.epochMillis()), "the end of the restore");
        }
    }

    /** Whether a named account has, or has had, payout addresses for this coin. */
    public boolean hasHadPayoutAddresses() {
        String ticker = network.rules().ticker();
        return query(accounting -> accounting.transfers().hasTransferred()
                || accounting.customers().all().stream()
                        .anyMatch(account ->
                                !MinerScripts.payoutAddresses(account, ticker).isEmpty()));
    }

    /** Makes the ledgers of all coins old copies. */
    public void markOldCopy() {
        writeDurably(PaymentNoteRecord.logCut(clock.epochMillis()), "the restore");
    }

    /** Whether the ledger state keeps decisions and has none for this id. */
    public boolean lacksDecision(Hash256 id) {
        return query(accounting -> accounting.payments().recalls()
                && !accounting.payments().explained().contains(id));
    }

    /** Returns {@link io.otedama.ledger.PaymentBook#lastConfirmed}. */
    public Map<Hash256, List<Payment>> lastConfirmed() {
        return query(accounting -> accounting.payments().lastConfirmed());
    }

    /** Returns the miners' account names by number, in order. Accounts that were merged into another are left out. */
    public Map<Integer, String> miners() {
        return query(accounting -> {
            AccountTable accounts = accounting.accounts();
            int[] miners = IntStream.range(AccountTable.FIRST_MINER, accounts.size())
                    .filter(account -> accounting.ledger().owner(account) == account && accounts.isMiner(account))
                    .toArray();
            List<String> names = accounts.namesSoFar();
            return ComputedMap.ofIds(miners, index -> names.get(miners[index]));
        });
    }

    /** Returns the most recent credited blocks, lowest first. Older ones are beyond the reach of a reorganisation. */
    public List<BlockBook.Entry> matureBlocks() {
        List<BlockBook.Entry> mature = query(Accounting::creditedBlocks).stream()
                .sorted(Comparator.comparingInt(BlockBook.Entry::height))
                .toList();
        return mature.subList(Math.max(0, mature.size() - MAX_WATCHED_MATURE_BLOCKS), mature.size());
    }

    public long lastSequence() {
        return query(Accounting::lastSequence);
    }

    /** Returns the ids of recent payments, and of ignored transactions and blocks, that the ledger state retains. */
    public Set<Hash256> explainedIds() {
        return query(accounting -> accounting.payments().explained());
    }

    /** Streams the numbers of the miners with a positive payable balance, in order. Call on the ledger's thread. */
    public static IntStream owedAccounts(Accounting accounting) {
        return IntStream.range(AccountTable.FIRST_MINER, accounting.accounts().size())
                .filter(account -> accounting.ledger().balance(account, Bucket.PAYABLE) > 0
                        && accounting.accounts().isMiner(account));
    }

    /**
     * Returns the output scripts of a payment's payees, in order. The script is empty for a name that is not an
     * address.
     */
    public List<byte[]> scripts(Payment payment) {
        return query(accounting -> payment.outputs().stream()
                        .map(o -> accounting.accounts().name(o.account()))
                        .toList())
                .stream()
                .map(name -> MinerScripts.script(name, network))
                .toList();
    }

    public String name(int account) {
        return query(accounting -> accounting.accounts().name(account));
    }

    public MinerScripts minerScripts() {
        return new MinerScripts(network, miners(), query(Accounting::customers));
    }

    public boolean hasNamedAccounts() {
        return query(accounting -> accounting.transfers().hasNamedAccounts());
    }

    public boolean hasMiners() {
        return query(accounting -> IntStream.range(
                        AccountTable.FIRST_MINER, accounting.accounts().size())
                .anyMatch(accounting.accounts()::isMiner));
    }

    /**
     * Runs a query on the ledger's thread.
     *
     * @throws PoolException if the ledger does not respond
     */
    public <T extends @Nullable Object> T query(Function<Accounting, T> query) {
        return FutureResults.await(
                pipeline.query(query),
                timeoutMs,
                "the ledger is not responding; the share pipeline is overloaded or has stopped");
    }
}
