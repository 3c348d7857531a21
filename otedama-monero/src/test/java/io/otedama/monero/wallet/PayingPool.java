package io.otedama.monero.wallet;

import static org.awaitility.Awaitility.await;

import io.otedama.Correction;
import io.otedama.CorrectionReport;
import io.otedama.Pool;
import io.otedama.accounting.Accounting;
import io.otedama.chain.Difficulty;
import io.otedama.ledger.Bucket;
import io.otedama.monero.MoneroFamily;
import io.otedama.monero.testkit.Monerod;
import io.otedama.operator.WalletUnreadException;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** A running Monero pool whose payment rounds run only when the test triggers them. */
final class PayingPool implements AutoCloseable {
    static final long XMR = 1_000_000_000_000L;

    private final InMemoryJournal journal;
    private final StratumServer server = new StratumServer(StratumConfig.builder()
            .listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .build());
    private final Pool pool;

    PayingPool(Monerod daemon, URI wallet, String address, String terms, FeePayer payer, InMemoryJournal journal) {
        this.journal = journal;
        MoneroFamily family = new MoneroFamily();
        PaymentPolicy defaults = PaymentPolicy.defaults(MoneroFamily.REGTEST);
        // Regtest fees are sixty times those of mainnet.
        PaymentPolicy policy = defaults.withFee(defaults.feeRate(), payer, XMR)
                .withSchedule(PaymentPolicy.ON_REQUEST, Duration.ofHours(1));
        pool = Pool.builder()
                .node(family.node(List.of(daemon.url()), address))
                .payoutAddress(address)
                .payout(PayoutTerms.parse(terms))
                .paymentsFrom(network -> family.wallet(wallet, List.of(daemon.url()), network), policy)
                .fixedDifficulty(Difficulty.of(1))
                .journal(journal)
                .frontEnd(server)
                .build();
        pool.start();
    }

    Pool pool() {
        return pool;
    }

    int port() {
        return server.localAddress().getPort();
    }

    PayoutRun payouts() {
        return pool.payouts().orElseThrow();
    }

    /** Books a correction. The pool books nothing and asks for a retry while the wallet is busy scanning new blocks. */
    CorrectionReport correct(Correction correction) {
        return await().pollInSameThread()
                .ignoreException(WalletUnreadException.class)
                .until(() -> pool.corrections().orElseThrow().write(correction), Objects::nonNull);
    }

    /** Checks the open payments and pays what is owed. */
    PayoutStatus runRound() {
        return payouts().runNow().join();
    }

    /** Returns a copy of the journal, as a crash or a backup at this moment would leave it. */
    InMemoryJournal copyOfJournal() {
        InMemoryJournal copy = new InMemoryJournal();
        try (JournalCursor cursor = journal.readFrom(1)) {
            while (cursor.next()) {
                copy.append(cursor.record());
            }
        }
        return copy;
    }

    /** Runs a query on a ledger that is replayed from the journal, as the offline commands do. */
    <T> T queryReplayedLedger(Function<Accounting, T> query) {
        InMemoryJournal copy = copyOfJournal();
        try (Accounting accounting = new Accounting(copy);
                JournalCursor cursor = copy.readFrom(1)) {
            while (cursor.next()) {
                accounting.apply(cursor.record());
            }
            accounting.ledger().checkInvariant();
            return query.apply(accounting);
        }
    }

    long balance(String address, Bucket bucket) {
        return queryReplayedLedger(accounting -> {
            int account = accounting.accounts().find(address);
            return account < 0 ? 0 : accounting.ledger().balance(account, bucket);
        });
    }

    /** Returns the sum of all miners' balances in the bucket. */
    long total(Bucket bucket) {
        return pool.coins().get(0).balances().getOrDefault(bucket, 0L);
    }

    boolean isSettled() {
        return total(Bucket.IMMATURE) + total(Bucket.PAYABLE) + total(Bucket.PAYING) == 0;
    }

    @Override
    public void close() {
        pool.close();
    }
}
