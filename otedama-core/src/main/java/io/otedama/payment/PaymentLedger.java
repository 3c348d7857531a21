package io.otedama.payment;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.internal.Answers;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payment.PaymentJournal.KnownBlock;
import io.otedama.payment.PaymentJournal.KnownTransactions;
import io.otedama.payment.PaymentPlanner.Owed;
import io.otedama.payment.PayoutPlan.Batch;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentIntentRecord.Input;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.PaymentStatusRecord.Status;
import io.otedama.spi.PoolClock;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.RecordView;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.WalletSend;
import io.otedama.spi.WalletTransaction;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Reads and writes the books of one coin for its payments. Questions and records pass the ring in order, so a question that follows a
 * record sees its effect. A status that is lost is found missing, and written again, by the next round. Any thread; waits.
 */
record PaymentLedger(BooksGate pipeline, Network network, PoolClock clock, long waitMs) {
    private static final Logger LOG = LoggerFactory.getLogger(PaymentLedger.class);

    /** How long the pipeline may take. */
    static final long WAIT_MS = Answers.WAIT_MS;

    /** By how much the clocks of wallet and pool may differ, where the wallet does not tell in which blocks its transactions are. */
    private static final Duration CLOCK_SLACK = Duration.ofHours(1);

    /** As that, where the pool begins. */
    private static final Duration BEGIN_SLACK = Duration.ofSeconds(30);

    private static final int MATURE_WATCHED = 256;

    /** Whether a record is in the journal. */
    enum Kept {
        DURABLE,
        /** It is not and never will be. */
        REFUSED,
        /** It may be: ask the books. */
        UNKNOWN
    }

    Kept publish(RecordView record) {
        try {
            pipeline.publish(record).get(waitMs, TimeUnit.MILLISECONDS);
            return Kept.DURABLE;
        } catch (ExecutionException e) {
            return e.getCause() instanceof JournalException ? Kept.REFUSED : Kept.UNKNOWN;
        } catch (TimeoutException e) {
            return Kept.UNKNOWN;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Kept.UNKNOWN;
        }
    }

    /**
     * @param what the record says
     * @throws JournalException when it may not have been kept
     */
    void keep(RecordView record, String what) {
        if (publish(record) != Kept.DURABLE) {
            throw new JournalException("the journal does not take " + what);
        }
    }

    /** Of a transaction that the pool is about to send. */
    PaymentIntentRecord intent(long id, PreparedTransaction t, List<Output> outputs) {
        WalletTransaction whole = new WalletTransaction(t.txid(), t.raw(), t.inputs(), t.outputs(), t.fee());
        return intent(clock.epochMillis(), id, whole, outputs);
    }

    static PaymentIntentRecord intent(long epochMillis, long id, WalletTransaction t, List<Output> outputs) {
        List<Input> spent =
                t.inputs().stream().map(i -> new Input(i.txid(), i.index())).toList();
        int length = PaymentIntentRecord.bytes(spent.size(), outputs.size(), t.raw().length);
        return new PaymentIntentRecord()
                .encode(LittleEndian.bytes(length), epochMillis, id, t.txid(), t.fee(), spent, outputs, t.raw());
    }

    /**
     * Writes a transaction that somebody else has sent down as a new payment, and returns its id.
     *
     * @throws JournalException when it may not have been kept
     */
    long book(long epochMillis, WalletTransaction sent, List<Output> outputs) {
        long id = lastPaymentId() + 1;
        keep(intent(epochMillis, id, sent, outputs), "transaction " + sent.txid() + " as a payment");
        return id;
    }

    /** Does nothing when the books say so already. */
    void mark(Payment payment, Status status, int confirmations, Hash256 txid) {
        if (payment.status() != status) {
            mark(payment.id(), status, confirmations, txid);
            log(txid).log("payment {} is {}", payment.id(), status);
        }
    }

    /** For a line about a payment. Each coin counts its payments from 1, so the line names the coin, too. */
    LoggingEventBuilder log(Hash256 txid) {
        return LOG.atInfo().addKeyValue("chain", network.name()).addKeyValue("txid", txid);
    }

    /**
     * @throws JournalException when it may not have been kept
     */
    void mark(long paymentId, Status status, int confirmations, Hash256 txid) {
        PaymentStatusRecord record = new PaymentStatusRecord()
                .encode(
                        LittleEndian.bytes(PaymentStatusRecord.BYTES),
                        clock.epochMillis(),
                        paymentId,
                        status,
                        confirmations,
                        txid);
        keep(record, "that payment " + paymentId + " is " + status);
    }

    /**
     * A payment that was final has left the chain.
     *
     * @throws JournalException when it may not have been kept
     */
    void undone(long paymentId, Hash256 txid) {
        mark(paymentId, Status.UNDONE, 0, txid);
        LOG.warn(
                "a reorganisation took {} payment {}, transaction {}, out of the chain after it was final: it is under"
                        + " way again",
                network.name(),
                paymentId,
                txid);
    }

    /**
     * Writes a payment that spends no coin of the pool and is final at once.
     *
     * @throws JournalException when it may not have been kept
     */
    void paidByHand(Hash256 txid, List<Output> outputs) {
        WalletTransaction unseen = new WalletTransaction(txid, new byte[0], List.of(), List.of(), 0);
        mark(book(clock.epochMillis(), unseen, outputs), Status.CONFIRMED, 0, txid);
    }

    /** A node refuses every payment to this account. A note that is lost costs one more try. */
    void payeeRefused(int account, String why) {
        publish(new PaymentNoteRecord().encodeRefused(note(), clock.epochMillis(), account, why));
    }

    /**
     * A transaction of the wallet is no payment of the pool, or a lost block is put up with.
     *
     * @throws JournalException when it may not have been kept
     */
    void ignored(Hash256 id, String why) {
        keep(new PaymentNoteRecord().encodeIgnored(note(), clock.epochMillis(), id, why), "that " + id + " is ignored");
    }

    private static ByteBuffer note() {
        return LittleEndian.bytes(PaymentNoteRecord.maxBytes());
    }

    /**
     * @throws PoolException when it is not open
     */
    Payment open(long paymentId) {
        return open().stream()
                .filter(p -> p.id() == paymentId)
                .findFirst()
                .orElseThrow(() -> new PoolException("there is no open payment " + paymentId));
    }

    List<Payment> open() {
        return ask(books -> books.payments().open());
    }

    long lastPaymentId() {
        return ask(books -> books.payments().lastId());
    }

    /** When the last payment of a wallet was decided, or before the first one, when payouts began; 0 when neither is known. */
    long lastPaymentMillis() {
        return ask(books -> books.payments().lastMillis());
    }

    /**
     * Tells what the wallet sent before these books could owe anything, or before their journal begins: it is none of their business.
     * Reads the journal: may take a while.
     */
    Predicate<WalletSend> isOlderThanDebts() {
        long firstMillis = isShortened()
                ? journal().beginMillis() + CLOCK_SLACK.toMillis()
                : firstDebtMillis() - BEGIN_SLACK.toMillis();
        int firstHeight = hasJobs() ? journal().firstDebtHeight() : firstBlockHeight();
        boolean hasNoBlock = !hasJobs() && firstHeight == 0;
        Predicate<WalletSend> byTime = send -> send.epochMillis() < firstMillis;
        Predicate<WalletSend> byHeight = send -> send.height() > 0 && send.height() < firstHeight;
        // the first block of a shortened journal may have come long after its begin, and after payments that a copy has
        // forgotten
        Predicate<WalletSend> inBlock = !hasJobs() && isShortened() ? byHeight.and(byTime) : byHeight;
        return send -> (send.height() == WalletSend.UNTOLD || hasNoBlock) ? byTime.test(send) : inBlock.test(send);
    }

    private long firstDebtMillis() {
        long begin = journal().firstDebtMillis();
        return !hasJobs() && lastPaymentId() == 0 ? Math.max(begin, lastPaymentMillis()) : begin;
    }

    /** Of a coin that is mined along, of which the journal has no jobs: nothing is owed before its first block. */
    private int firstBlockHeight() {
        if (isShortened()) {
            return journal().firstTipHeight();
        }
        return blocks().mapToInt(BlockBook.Entry::height).min().orElse(0);
    }

    /** The newest block of the chain that the books or their journal know; one that was orphaned is not waited for. */
    KnownBlock newestBlock() {
        KnownBlock found = blocks().filter(block ->
                        block.status() == BlockRecord.Status.IN_CHAIN || block.status() == BlockRecord.Status.MATURE)
                .map(block -> new KnownBlock(block.hash(), block.height()))
                .reduce(KnownBlock.NONE, KnownBlock::higher);
        return hasJobs() ? found.higher(journal().newestTip(lastSequence())) : found;
    }

    /** Height of the highest block that the books know, whatever became of it; 0 when there is none. */
    int highestFound() {
        return blocks().mapToInt(BlockBook.Entry::height).max().orElse(0);
    }

    /** Of a copy: shares do not wait while it is looked through. */
    private Stream<BlockBook.Entry> blocks() {
        return ask(books -> books.blocks().list()).stream();
    }

    /** Else nothing but its blocks says how high the chain is. */
    private boolean hasJobs() {
        return pipeline.journal().isPoolPaid();
    }

    private PaymentJournal journal() {
        return new PaymentJournal(pipeline.journal());
    }

    /** True when the journal has forgotten its first records. */
    private boolean isShortened() {
        return pipeline.journal().firstSequence() > 1;
    }

    /** What the journal has since then and what the books recall, by the accounts that have the money now. May take a while. */
    KnownTransactions transactionsSince(long epochMillis) {
        long last = lastSequence();
        KnownTransactions known = journal().transactionsSince(epochMillis, last);
        return ask(books -> {
            known.whole().addAll(books.payments().explained());
            books.payments().paidByHand().forEach(known::addByHand);
            known.byHand().replaceAll((txid, paid) -> {
                Map<Integer, Long> byOwner = new HashMap<>();
                paid.forEach((account, units) -> byOwner.merge(books.ledger().owner(account), units, Math::addExact));
                return byOwner;
            });
            return known;
        });
    }

    /** Whether the books would recall a decision about this id, and have none. */
    boolean lacksDecision(Hash256 id) {
        return ask(books ->
                books.payments().recalls() && !books.payments().explained().contains(id));
    }

    /** As {@link io.otedama.ledger.PaymentBook#lastConfirmed}. */
    Map<Hash256, List<Payment>> lastConfirmed() {
        return ask(books -> books.payments().lastConfirmed());
    }

    /**
     * Payments since then that a wallet of the pool sent. When the operator explains another transaction, older ones may still wait for
     * that. Reads the journal: may take a while.
     */
    Set<Hash256> paymentsSince(long epochMillis) {
        long last = lastSequence();
        return journal().paymentsSince(epochMillis, last);
    }

    /** Names of miners' accounts by number, in its order; one that was joined to another has no money of its own and is not there. */
    Map<Integer, String> miners() {
        return ask(books -> {
            Map<Integer, String> names = new LinkedHashMap<>();
            for (int account = AccountTable.FIRST_MINER;
                    account < books.accounts().size();
                    account++) {
                if (books.ledger().owner(account) == account) {
                    names.put(account, books.accounts().name(account));
                }
            }
            return names;
        });
    }

    /** What each account is owed that is owed something, by number. */
    Map<Integer, Long> payable() {
        return byAccount(owed());
    }

    private static Map<Integer, Long> byAccount(List<Owed> owed) {
        return owed.stream().collect(Collectors.toMap(Owed::account, Owed::payable));
    }

    /** Whether blocks up to this height may still make the books owe something to one of these accounts. */
    boolean mayOweMore(Set<Integer> accounts, int height) {
        return ask(books -> {
            boolean areWaiting =
                    accounts.stream().anyMatch(account -> books.ledger().balance(account, Bucket.IMMATURE) > 0);
            return books.blocks().list().stream()
                    .filter(block -> block.height() <= height)
                    .anyMatch(block -> block.status() == BlockRecord.Status.FOUND // nobody's yet
                            || (areWaiting && block.status() == BlockRecord.Status.IN_CHAIN));
        });
    }

    /** The latest that the books call mature, the lowest first: older ones no reorganisation reaches. */
    List<BlockBook.Entry> matureBlocks() {
        List<BlockBook.Entry> mature = ask(Accounting::creditedBlocks).stream()
                .sorted(Comparator.comparingInt(BlockBook.Entry::height))
                .toList();
        return mature.subList(Math.max(0, mature.size() - MATURE_WATCHED), mature.size());
    }

    /** Starts a replay of the journal, which the caller must close. */
    LaterEarnings laterEarnings() {
        return new LaterEarnings(pipeline.journal());
    }

    long lastSequence() {
        return ask(Accounting::lastSequence);
    }

    /** The payable balances together with the record that they are current as of. */
    Balances balances() {
        return ask(books -> new Balances(books.lastSequence(), byAccount(Owed.all(books))));
    }

    /** The ids of recent payments, and of ignored transactions and blocks, that the ledger state remembers. */
    Set<Hash256> explainedIds() {
        return ask(books -> books.payments().explained());
    }

    /** The ids of ignored transactions and blocks. Scans the journal. */
    Set<Hash256> ignoredIds() {
        return journal().ignoredIds();
    }

    /** The inputs of payments that were cancelled after the last payment was made. Scans the journal. */
    Set<TxOutPoint> inputsCancelledSinceLastPayment() {
        return lastPaymentId() == 0
                ? Set.of()
                : journal().inputsCancelledSince(lastPaymentMillis() - 1, lastSequence());
    }

    /** {@link PaymentJournal#firstPayableHeights} by output script; empty if the journal is pruned or has no jobs of this chain. */
    Map<ByteBuffer, Integer> firstPayableHeights() {
        Map<ByteBuffer, Integer> byScript = new HashMap<>();
        if (hasJobs() && !isShortened()) {
            journal()
                    .firstPayableHeights()
                    .forEach((name, height) ->
                            byScript.merge(ByteBuffer.wrap(PaymentPlanner.script(name, network)), height, Math::min));
        }
        return byScript;
    }

    /** Miners who are owed something, in the order of their accounts. */
    List<Owed> owed() {
        return ask(Owed::all);
    }

    /** Output scripts of a payment's payees, in its order; empty for a name that is no address. */
    List<byte[]> scripts(Payment payment) {
        return ask(books -> payment.outputs().stream()
                        .map(o -> books.accounts().name(o.account()))
                        .toList())
                .stream()
                .map(name -> PaymentPlanner.script(name, network))
                .toList();
    }

    String name(int account) {
        return ask(books -> books.accounts().name(account));
    }

    MinerScripts minerScripts() {
        Map<ByteBuffer, List<Integer>> byScript = new HashMap<>();
        miners().forEach((account, name) -> {
            byte[] script = PaymentPlanner.script(name, network);
            if (script.length > 0) {
                byScript.computeIfAbsent(ByteBuffer.wrap(script), s -> new ArrayList<>())
                        .add(account);
            }
        });
        return new MinerScripts(byScript);
    }

    /** Numbers of accounts that a node refuses to pay. */
    Set<Integer> refused(long sinceMillis) {
        return ask(books -> books.payments().refused().since(sinceMillis).keySet());
    }

    /** True when every payee still is owed what the batch would pay. */
    boolean stillOwes(Batch batch) {
        return ask(books -> batch.payees().stream()
                .allMatch(p -> books.ledger().balance(p.account(), Bucket.PAYABLE)
                        >= p.output().amount()));
    }

    /**
     * @throws PoolException when there is no answer
     */
    private <T> T ask(Function<Accounting, T> question) {
        return Answers.await(
                pipeline.query(question), waitMs, "the books do not answer; the pipeline is overloaded or has stopped");
    }

    /** Miners' accounts by output script: several where an address has several spellings that were not joined yet. */
    record MinerScripts(Map<ByteBuffer, List<Integer>> byScript) {
        /** Empty when it pays no miner. */
        List<Integer> accounts(PaymentOutput output) {
            return byScript.getOrDefault(ByteBuffer.wrap(output.script()), List.of());
        }

        /** Base units that miners get of these outputs, by the accounts of each address. */
        Map<List<Integer>, Long> paid(List<PaymentOutput> outputs) {
            Map<List<Integer>, Long> paid = new LinkedHashMap<>();
            outputs.forEach(output -> paid.merge(accounts(output), output.amount(), Math::addExact));
            paid.remove(List.of());
            return paid;
        }
    }

    /** Payable base units by account, as of the journal record with this sequence. */
    record Balances(long sequence, Map<Integer, Long> payable) {}
}
