package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.MergedBooks;
import io.otedama.chain.Amount;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.internal.LittleEndian;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import io.otedama.pipeline.MergedGate;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.pipeline.SharePipeline;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.share.DuplicateFilter;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.PoolClock;
import io.otedama.spi.TxOutPoint;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests payments that are changed outside the pool, and the operator's commands for resolving them, against Litecoin
 * Core.
 */
@Timeout(300)
@Tag(Tags.DAEMON)
class LitecoinPaymentsIT {
    /** One more than the default policy's number of confirmations. */
    private static final int FINAL_DEPTH = 11;

    @TempDir
    private static Path nodes;

    private static LitecoinRegtest chain;
    private static int wallets;

    @TempDir
    private Path directory;

    @BeforeAll
    static void startDaemon() {
        chain = LitecoinWallet.startWithBank(nodes, "-mempoolreplacement=1");
    }

    @AfterAll
    static void stopDaemon() {
        if (chain != null) {
            chain.close();
        }
    }

    private static LitecoinWallet wallet() {
        wallets++;
        return new LitecoinWallet(chain, "p" + wallets, 1_000 + wallets);
    }

    private PayingDirectory directory(LitecoinWallet wallet) {
        return new PayingDirectory(directory.resolve("data"), wallet);
    }

    /** A long-pending payment is fee-bumped by the pool and then by the wallet's owner. */
    @Test
    void feeBumpedPaymentIsPaidOnce() throws Exception {
        try (LitecoinWallet wallet = wallet()) {
            String one = chain.newAddress(0, LitecoinWallet.BANK);
            String two = chain.newAddress(0, LitecoinWallet.BANK);
            PayingDirectory pool = directory(wallet);
            pool.owe(one, two);
            assertThat(pool.payout("run").exitCode()).isZero();
            String first = pool.openTransaction();

            CommandRun raised = pool.payout("raise", "1");
            assertThat(raised.out()).as(raised.err()).containsExactly("payout: raised=1");
            String second = pool.openTransaction();
            assertThat(second).isNotEqualTo(first);
            assertThat(chain.node(0).call("getrawmempool").toString())
                    .contains(second)
                    .doesNotContain(first);

            String third = chain.node(0)
                    .callWallet(wallet.name(), "bumpfee", second)
                    .path("txid")
                    .asText();
            assertThat(pool.payout("run").exitCode()).isZero();
            assertThat(pool.openTransaction()).isEqualTo(third);
            CommandRun cancelled = pool.payout("cancel", "1");
            assertThat(cancelled.exitCode()).isEqualTo(ExitCode.FAILURE);

            wallet.mine(FINAL_DEPTH);
            pool.payout("run");
            assertThat(pool.status().path("confirmed").asLong()).isEqualTo(1);
            assertThat(pool.received(one)).isEqualTo(PayingDirectory.OWED);
            assertThat(pool.received(two)).isEqualTo(PayingDirectory.OWED);
        }
    }

    @Test
    void restoredDirectoryDoesNotPayTwice() throws Exception {
        try (LitecoinWallet wallet = wallet()) {
            String miner = chain.newAddress(0, LitecoinWallet.BANK);
            PayingDirectory pool = directory(wallet);
            pool.owe(miner);
            PayingDirectory copy = pool.copy(directory.resolve("copy"));
            assertThat(pool.payout("run").exitCode()).isZero();
            wallet.mine(FINAL_DEPTH);

            CommandRun held = copy.payout("run");
            assertThat(held.exitCode()).isEqualTo(ExitCode.FAILURE);
            assertThat(held.err()).contains("older copy", "payout book");
            assertThat(pool.received(miner)).isEqualTo(PayingDirectory.OWED);

            CommandRun booked = copy.payout("book", "all");
            assertThat(booked.out()).as(booked.err()).containsExactly("payout: booked=all");
            assertThat(copy.payout("book", "all").out()).containsExactly("payout: booked=none");
            copy.owe(miner);
            CommandRun again = copy.payout("run");
            assertThat(again.exitCode()).as(again.err()).isZero();
            assertThat(pool.received(miner)).isEqualTo(2 * PayingDirectory.OWED);
        }
    }

    /** The payment is sent from one wallet and confirms while another is configured. */
    @Test
    void pendingPaymentIsTrackedToConfirmationAfterAWalletChange() throws Exception {
        try (LitecoinWallet before = wallet();
                LitecoinWallet after = wallet()) {
            String miner = chain.newAddress(0, LitecoinWallet.BANK);
            PayingDirectory pool = directory(before);
            pool.owe(miner);
            assertThat(pool.payout("run").exitCode()).isZero();
            pool.owe(miner);
            PayingDirectory next = directory(after);
            CommandRun other = next.payout("run");
            assertThat(other.exitCode()).as(other.err()).isZero();
            after.mine(FINAL_DEPTH);
            other = next.payout("run");
            assertThat(other.exitCode()).as(other.err()).isZero();
            assertThat(pool.status().path("confirmed").asLong()).isEqualTo(2);
            assertThat(pool.received(miner)).isEqualTo(2 * PayingDirectory.OWED);
        }
    }

    @Test
    void minerOmittedFromAPaymentListIsNotPaidTwice() throws Exception {
        try (LitecoinWallet wallet = wallet()) {
            String one = chain.newAddress(0, LitecoinWallet.BANK);
            String two = chain.newAddress(0, LitecoinWallet.BANK);
            PayingDirectory pool = directory(wallet);
            pool.owe(one, two);
            String coins = Amount.toCoins(PayingDirectory.OWED);
            String txid = chain.node(0)
                    .callWallet(wallet.name(), "sendmany", "", Map.of(one, coins, two, coins))
                    .asText();
            wallet.mine(1);
            assertThat(pool.paid(txid, one + "=" + coins).exitCode()).isZero();
            assertThat(pool.payout("run").err()).contains(txid, "payout book");

            pool.owe(one);
            assertThat(pool.payout("book", txid).exitCode()).isZero();
            assertThat(pool.payout("run").exitCode()).isZero();
            assertThat(pool.received(one)).isEqualTo(2 * PayingDirectory.OWED);
            assertThat(pool.received(two)).isEqualTo(PayingDirectory.OWED);
        }
    }

    @Test
    void feePaidByMinersIsNotOwedAgainAfterARestore() throws Exception {
        try (LitecoinWallet wallet = wallet()) {
            String one = chain.newAddress(0, LitecoinWallet.BANK);
            String two = chain.newAddress(0, LitecoinWallet.BANK);
            PayingDirectory pool = directory(wallet);
            pool.owe(one, two, two);
            PayingDirectory copy = pool.copy(directory.resolve("copy"));
            assertThat(pool.payout("run", "--fee", "miners").exitCode()).isZero();
            wallet.mine(FINAL_DEPTH);
            copy.owe(one);
            assertThat(copy.payout("book", "all", "--fee", "miners").exitCode()).isZero();
            assertThat(copy.balance(one, "payable")).isEqualTo(PayingDirectory.OWED);
            assertThat(copy.balance(two, "payable")).isZero();
        }
    }

    /** In the new branch, the bank double-spends its deposit. */
    @Test
    void finalPaymentUndoneByAReorgIsOwedAgain() throws Exception {
        try (LitecoinWallet wallet = wallet()) {
            LitecoinNode node = chain.node(0);
            String deposit = node.callWallet(
                            LitecoinWallet.BANK, "sendtoaddress", chain.newAddress(0, wallet.name()), 5)
                    .asText();
            JsonNode coin =
                    node.call("getrawtransaction", deposit, true).path("vin").get(0);
            TxOutPoint spent = new TxOutPoint(
                    Hash256.ofDisplay(coin.path("txid").asText()),
                    coin.path("vout").asInt());
            wallet.mine(1);
            String fork = node.call("getbestblockhash").asText();
            String miner = chain.newAddress(0, LitecoinWallet.BANK);
            PayingDirectory pool = directory(wallet);
            pool.owe(miner);
            // The payment then spends this deposit, which is the largest UTXO.
            assertThat(pool.payout("run").exitCode()).isZero();
            wallet.mine(FINAL_DEPTH);
            pool.payout("run");
            assertThat(pool.balance(miner, "paid")).isEqualTo(PayingDirectory.OWED);

            node.call("invalidateblock", fork);
            wallet.mineOnly(wallet.signedElsewhere(LitecoinWallet.BANK, List.of(spent)));
            wallet.mine(FINAL_DEPTH + 1);
            CommandRun held = pool.payout("run");
            assertThat(held.exitCode()).isEqualTo(ExitCode.FAILURE);
            assertThat(held.err()).contains("reorganisation", "payout cancel 1");
            assertThat(pool.received(miner)).isZero();
            assertThat(pool.balance(miner, "paid")).isZero();

            assertThat(pool.payout("cancel", "1").exitCode()).isZero();
            CommandRun again = pool.payout("run");
            assertThat(again.exitCode()).as(again.err()).isZero();
            assertThat(pool.received(miner)).isEqualTo(PayingDirectory.OWED);
        }
    }

    /**
     * Litecoin stands in for a merged coin whose ledger remembers no earlier payments, like those of older versions.
     */
    @Test
    void paymentsOlderThanATruncatedJournalDoNotHoldPayouts() throws Exception {
        FaultyJournal journal = new FaultyJournal();
        MergedBooks ledger = new MergedBooks(journal, Network.LITECOIN_REGTEST.name(), "LTC");
        try (LitecoinWallet wallet = wallet();
                SharePipeline pipeline = pipeline(journal)) {
            pipeline.merged().add(ledger);
            pipeline.start();
            MergedGate gate = new MergedGate(pipeline, ledger);
            String miner = chain.newAddress(0, LitecoinWallet.BANK);
            int height = chain.node(0).height();
            Hash256 block =
                    Hash256.ofDisplay(chain.node(0).call("getbestblockhash").asText());
            gate.write(new CorrectionRecord()
                    .encode(LittleEndian.bytes(256), 1, PayingDirectory.OWED, "pool:fee", miner, "test"));
            assertThat(run(gate, wallet).openPayments()).isEqualTo(1);
            wallet.mine(FINAL_DEPTH);
            assertThat(run(gate, wallet).openPayments()).isZero();

            journal.first = gate.write(new BlockRecord()
                    .encode(
                            LittleEndian.bytes(256),
                            System.currentTimeMillis(),
                            Status.MATURE,
                            height,
                            block,
                            1,
                            1,
                            FINAL_DEPTH + 1,
                            1,
                            0));
            PayoutStatus next = run(gate, wallet);
            assertThat(next.state()).as(next.reason()).isEqualTo(PayoutStatus.State.IDLE);
        }
    }

    private static SharePipeline pipeline(FaultyJournal journal) {
        PipelineConfig small = PipelineConfig.forCores(1).withRingSize(64).withDuplicates(64, 64);
        return new SharePipeline(
                small,
                new Sha256dProofOfWork(),
                journal,
                new Accounting(journal),
                new DuplicateFilter(64, 64),
                PoolClock.system(),
                new InMemoryMetrics(),
                (where, error, fatal) -> {});
    }

    private static PayoutStatus run(MergedGate gate, LitecoinWallet wallet) {
        try (PayoutRun run = new PayoutRun(
                gate,
                wallet.builder().build(),
                PaymentPolicy.defaults(),
                Network.LITECOIN_REGTEST,
                PoolClock.system(),
                (where, error, fatal) -> {})) {
            run.start();
            return run.runNow().join();
        }
    }
}
