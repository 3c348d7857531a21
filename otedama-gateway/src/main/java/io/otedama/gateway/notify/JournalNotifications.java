package io.otedama.gateway.notify;

import io.otedama.Pool;
import io.otedama.PoolCoin;
import io.otedama.WorkerSnapshot;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.gateway.notify.Notification.Kind;
import io.otedama.internal.BackgroundPause;
import io.otedama.internal.RecentMap;
import io.otedama.security.TypedNames;
import io.otedama.spi.AccountRecord;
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
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Reads the journal and produces notifications for blocks, payments and changed payout addresses. Not thread-safe. */
final class JournalNotifications implements AutoCloseable {
    /** The maximum number of records to read per poll. */
    private static final int MAX_RECORDS = 65_536;

    /**
     * The number of blocks and payments to remember for deduplication, because the journal may record the same status
     * twice.
     */
    private static final int MAX_RECENT = 1_024;

    private final Pool pool;
    private final JournalCursor records;
    private final BackgroundPause throttle = new BackgroundPause();
    private final BlockRecord block = new BlockRecord();
    private final PaymentIntentRecord intent = new PaymentIntentRecord();
    private final PaymentStatusRecord status = new PaymentStatusRecord();
    private final AccountRecord account = new AccountRecord();
    private final MergedRecord merged = new MergedRecord();
    private final Map<String, Object> recent = RecentMap.byAge(MAX_RECENT);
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
        return read((record, coin) -> {});
    }

    /** @param customerRecords receives each change of an account and each transfer, with the coin of its ledger */
    List<Notification> read(BiConsumer<RecordView, Network> customerRecords) {
        List<Notification> notifications = new ArrayList<>();
        for (int i = 0; i < MAX_RECORDS && records.next(); i++) {
            RecordView record = records.record();
            sequence = record.sequence();
            if (record.type() == RecordType.ACCOUNT) {
                notifications.addAll(AccountNotifications.addressChanges((AccountRecord) account.wrap(record)));
            }
            boolean isMerged = record.type() == RecordType.MERGED;
            RecordView ofCoin = isMerged ? ((MergedRecord) merged.wrap(record)).record() : record;
            String chain = isMerged ? merged.chain() : "";
            if (record.type() == RecordType.ACCOUNT || ofCoin.type() == RecordType.TRANSFER) {
                customerRecords.accept(ofCoin, coin(chain));
            }
            Notification notification = toNotification(ofCoin, chain);
            if (notification != null) {
                notifications.add(notification);
            }
            throttle.afterRecord();
        }
        return notifications;
    }

    /**
     * Returns the notification for a record, or null if it needs none.
     *
     * @param chain the merge-mined chain; empty for the pool's main coin
     */
    private @Nullable Notification toNotification(RecordView record, String chain) {
        return switch (record.type()) {
            case BLOCK -> blockNotification((BlockRecord) block.wrap(record), coin(chain));
            case PAYMENT_INTENT -> {
                Network coin = coin(chain);
                intent.wrap(record);
                recent.put(key(intent.paymentId(), coin), describePayment(intent, coin));
                yield null;
            }
            case PAYMENT_STATUS -> paymentNotification((PaymentStatusRecord) status.wrap(record), coin(chain));
            default -> null;
        };
    }

    /** Resolves a chain name, which may belong to a coin that the pool no longer merge-mines. */
    private Network coin(String chain) {
        Network mainChain = pool.coins().get(0).chain();
        return chain.isEmpty()
                ? mainChain
                : pool.coin(chain)
                        .map(PoolCoin::chain)
                        .or(() -> Network.named(chain))
                        .orElse(mainChain);
    }

    /** Returns a payment's key. It includes the coin because each coin numbers its payments from 1. */
    private static String key(long payment, Network coin) {
        return coin.name() + " " + payment;
    }

    private @Nullable Notification blockNotification(BlockRecord record, Network coin) {
        Kind kind = switch (record.status()) {
            case FOUND -> Kind.BLOCK_FOUND;
            case MATURE -> Kind.BLOCK_MATURE;
            case ORPHANED, LOST -> Kind.BLOCK_ORPHANED;
            case IN_CHAIN -> null;
        };
        if (kind == null || recent.put(kind + record.hash().toString(), kind) != null) {
            return null;
        }
        String name = coin.name();
        String worker = workerName(record.workerId());
        String value = CoinUnit.of(coin).format(record.coinbaseValue());
        Map<String, Object> facts = facts(coin);
        facts.put("height", record.height());
        facts.put("hash", record.hash().toString());
        facts.put("value", value);
        facts.put("worker", worker);
        String text = switch (kind) {
            case BLOCK_FOUND ->
                "found " + name + " block " + record.height() + ", worth " + value + " " + CoinUnit.symbolOf(coin)
                        + (worker.isEmpty() ? "" : ", by " + TypedNames.ofLogin(worker));
            case BLOCK_MATURE -> name + " block " + record.height() + " has matured";
            default ->
                name + " block " + record.height()
                        + (record.status() == BlockRecord.Status.LOST
                                ? " was mature and has been lost to a chain reorganisation"
                                : " was orphaned: the network chose another block");
        };
        return new Notification(kind, record.epochMillis(), text, facts);
    }

    private String workerName(int id) {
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
    private static String describePayment(PaymentIntentRecord payment, Network coin) {
        long sum = 0;
        for (int i = 0; i < payment.outputs(); i++) {
            sum += payment.output(i).sent();
        }
        return " " + CoinUnit.of(coin).format(sum) + " " + CoinUnit.symbolOf(coin) + " to " + payment.outputs()
                + (payment.outputs() == 1 ? " account" : " accounts");
    }

    private @Nullable Notification paymentNotification(PaymentStatusRecord payment, Network coin) {
        String key = key(payment.paymentId(), coin);
        switch (payment.status()) {
            case CONFIRMED, CANCELLED -> sentPayments.remove(key);
            case BROADCAST -> {
                if (sentPayments.add(key)) {
                    return paymentNotification(
                            payment, coin, recent.getOrDefault(key, " an amount decided before the last restart"));
                }
            }
            case CONFLICTED, UNDONE -> {
                // These are reported as a health issue of the payments component.
            }
        }
        return null;
    }

    private Notification paymentNotification(PaymentStatusRecord payment, Network coin, Object description) {
        Map<String, Object> facts = facts(coin);
        facts.put("payment", payment.paymentId());
        facts.put("txid", payment.txid().toString());
        String text = coin.name() + " payment " + payment.paymentId() + " sends" + description;
        return new Notification(Kind.PAYMENT_SENT, payment.epochMillis(), text, facts);
    }

    @Override
    public void close() {
        records.close();
    }
}
