package io.otedama.gateway.notify;

import io.otedama.Pool;
import io.otedama.PoolCoin;
import io.otedama.WorkerSnapshot;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.gateway.notify.Notification.Kind;
import io.otedama.internal.BackgroundPause;
import io.otedama.internal.RecentMap;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the journal and produces notifications for the blocks and payments of all coins. Not thread-safe. */
final class JournalNotifications implements AutoCloseable {
    /** The maximum number of records to read per poll. */
    private static final int MAX_RECORDS = 65_536;

    /**
     * The number of blocks and payments to remember for deduplication, because the journal may record the same status
     * twice.
     */
    private static final int REMEMBERED = 1_024;

    private final Pool pool;
    private final JournalCursor records;
    private final BackgroundPause courtesy = new BackgroundPause();
    private final BlockRecord block = new BlockRecord();
    private final PaymentIntentRecord intent = new PaymentIntentRecord();
    private final PaymentStatusRecord status = new PaymentStatusRecord();
    private final MergedRecord merged = new MergedRecord();
    private final Map<String, Object> told = RecentMap.byAge(REMEMBERED);
    private final Set<String> sentPayments;
    private long sequence;

    /**
     * @param sequence the last record that has already been read
     * @param sentPayments the value of {@link #sentPayments} as of that record
     */
    JournalNotifications(Pool pool, JournalSource journal, long sequence, Set<String> sentPayments) {
        this.pool = pool;
        this.sentPayments = new HashSet<>(sentPayments);
        this.sequence = Math.max(sequence, journal.firstSequence() - 1);
        this.records = journal.readFrom(this.sequence + 1);
    }

    /** Returns the sequence number of the last record read. */
    long sequence() {
        return sequence;
    }

    /** Returns the unconfirmed payments that were already reported, so that a fee bump does not report one again. */
    Set<String> sentPayments() {
        return sentPayments;
    }

    List<Notification> read() {
        List<Notification> news = new ArrayList<>();
        for (int i = 0; i < MAX_RECORDS && records.next(); i++) {
            RecordView record = records.record();
            sequence = record.sequence();
            Notification found = record.type() == RecordType.MERGED
                    ? of(((MergedRecord) merged.wrap(record)).record(), merged.chain())
                    : of(record, "");
            if (found != null) {
                news.add(found);
            }
            courtesy.afterRecord();
        }
        return news;
    }

    /**
     * Returns the notification for a record, or null if it needs none.
     *
     * @param chain the merge-mined chain; empty for the pool's main coin
     */
    private @Nullable Notification of(RecordView record, String chain) {
        return switch (record.type()) {
            case BLOCK -> block((BlockRecord) block.wrap(record), coin(chain));
            case PAYMENT_INTENT -> {
                Network coin = coin(chain);
                intent.wrap(record);
                told.put(key(intent.paymentId(), coin), payment(intent, coin));
                yield null;
            }
            case PAYMENT_STATUS -> sent((PaymentStatusRecord) status.wrap(record), coin(chain));
            default -> null;
        };
    }

    /** Resolves a chain name, which may belong to a coin that the pool no longer merge-mines. */
    private Network coin(String chain) {
        Network own = pool.coins().get(0).chain();
        return chain.isEmpty()
                ? own
                : pool.coin(chain)
                        .map(PoolCoin::chain)
                        .or(() -> Network.named(chain))
                        .orElse(own);
    }

    /** Returns a payment's key. It includes the coin because each coin numbers its payments from 1. */
    private static String key(long payment, Network coin) {
        return coin.name() + " " + payment;
    }

    private @Nullable Notification block(BlockRecord found, Network coin) {
        Kind kind = switch (found.status()) {
            case FOUND -> Kind.BLOCK_FOUND;
            case MATURE -> Kind.BLOCK_MATURE;
            case ORPHANED, LOST -> Kind.BLOCK_ORPHANED;
            case IN_CHAIN -> null;
        };
        if (kind == null || told.put(kind + found.hash().toString(), kind) != null) {
            return null;
        }
        String name = coin.name();
        String worker = worker(found.workerId());
        String value = CoinUnit.of(coin).format(found.coinbaseValue());
        Map<String, Object> facts = facts(coin);
        facts.put("height", found.height());
        facts.put("hash", found.hash().toString());
        facts.put("value", value);
        facts.put("worker", worker);
        String text = switch (kind) {
            case BLOCK_FOUND ->
                "found " + name + " block " + found.height() + ", worth " + value + " "
                        + coin.rules().ticker() + (worker.isEmpty() ? "" : ", by " + worker);
            case BLOCK_MATURE -> name + " block " + found.height() + " has matured";
            default ->
                name + " block " + found.height()
                        + (found.status() == BlockRecord.Status.LOST
                                ? " was mature and has been lost to a chain reorganisation"
                                : " was orphaned: the network chose another block");
        };
        return new Notification(kind, found.epochMillis(), text, facts);
    }

    private String worker(int id) {
        return pool.snapshot().workers().stream()
                .filter(worker -> worker.hasId(id))
                .map(WorkerSnapshot::name)
                .findFirst()
                .orElse("");
    }

    private Map<String, Object> facts(Network coin) {
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("record", sequence);
        facts.put("chain", coin.name());
        return facts;
    }

    /** Describes a payment, for use once it is broadcast. */
    private static String payment(PaymentIntentRecord payment, Network coin) {
        long sum = 0;
        for (int i = 0; i < payment.outputs(); i++) {
            sum += payment.output(i).sent();
        }
        return " " + CoinUnit.of(coin).format(sum) + " " + coin.rules().ticker() + " to " + payment.outputs()
                + (payment.outputs() == 1 ? " account" : " accounts");
    }

    private @Nullable Notification sent(PaymentStatusRecord payment, Network coin) {
        String key = key(payment.paymentId(), coin);
        switch (payment.status()) {
            case CONFIRMED, CANCELLED -> sentPayments.remove(key);
            case BROADCAST -> {
                if (sentPayments.add(key)) {
                    return sent(payment, coin, told.getOrDefault(key, " an amount decided before the last restart"));
                }
            }
            case CONFLICTED, UNDONE -> {
                // These are reported as a health issue of the payments component.
            }
        }
        return null;
    }

    private Notification sent(PaymentStatusRecord payment, Network coin, Object what) {
        Map<String, Object> facts = facts(coin);
        facts.put("payment", payment.paymentId());
        facts.put("txid", payment.txid().toString());
        String text = coin.name() + " payment " + payment.paymentId() + " sends" + what;
        return new Notification(Kind.PAYMENT_SENT, payment.epochMillis(), text, facts);
    }

    @Override
    public void close() {
        records.close();
    }
}
