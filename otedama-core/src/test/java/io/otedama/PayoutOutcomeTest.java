package io.otedama;

import static io.otedama.testkit.Issues.raised;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.accounting.CoinbaseClaims;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.health.HealthCode;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.Threads;
import io.otedama.operator.HandPaymentAction;
import io.otedama.operator.PayoutHoldAction;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PaymentPolicy.Approval;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.ClientClass;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.Wallet;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeMergedNode;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FakeWallet;
import io.otedama.testkit.InMemoryLedgerStore;
import io.otedama.testkit.InMemoryQueryStore;
import io.otedama.testkit.Tags;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The payability and payment checks of a whole pool. */
class PayoutOutcomeTest {
    private static final String ALICE = FakeAddresses.of(1);
    private static final String BOB = FakeAddresses.of(2);
    private static final PaymentPolicy HOURLY = PaymentPolicy.defaults();
    private static final long DUE = HOURLY.threshold();

    private final OutcomeRig rig = new OutcomeRig();
    private final FakeWallet wallet = new FakeWallet();

    @AfterEach
    void close() {
        rig.close();
    }

    private static UnaryOperator<PoolBuilder> payout(String terms) {
        return builder -> builder.payout(PayoutTerms.parse(terms)).errorHandler((where, error, fatal) -> {});
    }

    private UnaryOperator<PoolBuilder> paying(PaymentPolicy policy) {
        return builder -> payout("prop").apply(builder).payments(wallet, policy);
    }

    @Test
    void roundWorkIsUnpayableUntilWalletOrManualPaymentsAreConfigured() {
        rig.start(payout("prop"));
        rig.runMinutes(1, () -> {});
        rig.assertPasses();
        rig.runMinutes(1, () -> rig.mine(rig.miner(ALICE), 1));
        rig.assertFails("payability", "no wallet", ALICE);
        var noWallet = raised(HealthCode.UNPAYABLE_NO_WALLET, () -> rig.pool.health());
        assertThat(rig.check("payability").detail()).contains("50.00000000 BTC");

        rig.start(builder -> payout("prop").apply(builder).manualPayments(true));
        rig.runMinutes(1, () -> {});
        noWallet.assertEnded();
        rig.assertPasses();
        rig.start(paying(HOURLY));
        rig.runMinutes(1, () -> {});
        rig.assertPasses();
    }

    @ParameterizedTest
    @ValueSource(strings = {"tides", "pplns", "prop"})
    void workUnderRemovedSchemeIsUnpayableUnlessRemovalIsConfirmed(String scheme) {
        rig.start(payout(scheme));
        rig.mine(rig.miner(ALICE), 50);
        rig.start(builder -> builder);
        rig.runMinutes(1, () -> {});
        // The PPLNS window is far from full, so the work is worth less than the minimum payout.
        if (scheme.equals("pplns")) {
            rig.assertPasses();
        } else {
            rig.assertFails("payability", "no payout scheme", ALICE);
            var removed = raised(HealthCode.UNPAYABLE_SCHEME_REMOVED, () -> rig.pool.health());
            rig.start(payout(scheme));
            rig.runMinutes(1, () -> {});
            removed.assertEnded();
        }
        rig.start(PoolBuilder::noPayout);
        rig.runMinutes(1, () -> {});
        rig.assertPasses();
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 40})
    void minersLeftOutOfCoinbaseAreUnpayableBeforeAnyBlock(int count) {
        rig.start(payout("tides"));
        List<FakeMiner> miners = IntStream.range(0, count)
                .mapToObj(i -> rig.miner(FakeAddresses.of(i)))
                .toList();
        miners.forEach(miner -> miner.session.identify("Antminer S19"));
        miners.forEach(miner -> rig.mine(miner, 1));
        rig.nextBlock();
        rig.runMinutes(15, () -> {});

        long splitId = rig.newestJob().variant(ClientClass.ANTMINER).splitId();
        List<String> paid = rig
                .pool
                .coins()
                .get(0)
                .accounting()
                .gate()
                .ask(ledger -> ledger.split(splitId).orElseThrow().payments())
                .stream()
                .map(CoinbaseClaims.Payment::address)
                .toList();
        String[] leftOut = miners.stream()
                .map(miner -> miner.worker.account())
                .filter(name -> !paid.contains(name))
                .toArray(String[]::new);
        if (count == 10) {
            assertThat(leftOut).isEmpty();
            rig.assertPasses();
        } else {
            rig.assertFails("payability", "coinbase cannot pay", leftOut);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 200})
    void coinbaseCanPayDebtOnlyIfPoolHasAnOutput(int feeBasisPoints) {
        rig.start(builder -> builder.payout(PayoutTerms.parse("tides").withFee(feeBasisPoints)));
        rig.mine(rig.miner(ALICE), 1);
        rig.credit(BOB, DUE);
        rig.nextBlock();
        rig.runMinutes(15, () -> {});
        if (feeBasisPoints == 0) {
            rig.assertFails("payability", "coinbase cannot pay", BOB);
            var full = raised(HealthCode.UNPAYABLE_COINBASE_FULL, () -> rig.pool.health());
            rig.start(builder -> builder.payout(PayoutTerms.parse("tides")).manualPayments(true));
            rig.runMinutes(15, () -> {});
            full.assertEnded();
        } else {
            rig.assertPasses();
        }
    }

    @Test
    void pausedDebtIsNotReportedAsLackingRoom() {
        rig.start(builder -> builder.payout(PayoutTerms.parse("tides").withFee(200)));
        rig.mine(rig.miner(ALICE), 1);
        rig.credit(BOB, DUE);
        rig.pool.coins().get(0).treasury().operatorLedger().apply(new PayoutHoldAction(true, "paying by hand"));
        rig.nextBlock();
        rig.runMinutes(15, () -> {});

        assertThat(rig.pool.health().troubles())
                .extracting(issue -> issue.code())
                .containsExactly(HealthCode.PAYMENTS_PAUSED.name());
    }

    @Test
    void balanceWithoutAddressIsUnpayableOnceItReachesMinimumPayout() {
        rig.start(paying(HOURLY));
        rig.credit(ALICE, DUE);
        rig.credit("carol", DUE - 1);
        rig.runMinutes(1, () -> {});
        rig.assertPasses();
        rig.credit("carol", 1);
        rig.runMinutes(1, () -> {});
        rig.assertFails("payability", "no address", "carol");

        var noAddress = raised(HealthCode.UNPAYABLE_NO_ADDRESS, () -> rig.pool.health());
        rig.pool.corrections().orElseThrow().write(new Correction("carol", BOB, null, "her address"));
        rig.runMinutes(1, () -> {});
        noAddress.assertEnded();
    }

    @Test
    void payabilityFailsWhenWalletCannotSign() {
        startWithSigningCheck(() -> {
            throw new ConfigurationException("wallet", "is view-only", "Use another");
        });
        awaitWalletRejected();
        rig.runMinutes(1, () -> rig.mine(rig.miner(ALICE), 1));
        rig.assertFails("payability", "cannot sign", ALICE);

        var cannotSign = raised(HealthCode.UNPAYABLE_CANNOT_SIGN, () -> rig.pool.health());
        startWithSigningCheck(() -> {});
        rig.runMinutes(1, () -> {});
        cannotSign.assertEnded();
    }

    /** {@code monero-wallet-rpc} does not respond while it scans the chain. */
    @Test
    @Tag(Tags.SLOW)
    void slowWalletDoesNotDelayStartAndIsStillChecked() {
        CompletableFuture<Void> scanned = new CompletableFuture<>();
        try {
            startWithSigningCheck(() -> {
                scanned.orTimeout(5, TimeUnit.MINUTES).join();
                throw new ConfigurationException("wallet", "is view-only", "Use another");
            });
            assertThat(scanned).isNotDone();
            rig.runMinutes(1, () -> rig.mine(rig.miner(ALICE), 1));
            rig.assertPasses();
        } finally {
            scanned.complete(null);
        }
        awaitWalletRejected();
        rig.runMinutes(1, () -> {});
        rig.assertFails("payability", "cannot sign", ALICE);
    }

    private void startWithSigningCheck(Runnable check) {
        Wallet checked = (Wallet) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Wallet.class}, (self, method, arguments) -> {
                    if (method.getName().equals("checkCanSign")) {
                        check.run();
                    }
                    return method.invoke(wallet, arguments);
                });
        rig.start(builder -> payout("prop").apply(builder).payments(checked, HOURLY));
    }

    /** These tests keep balances waiting by leaving the wallet empty, which the funds check rightly reports. */
    private void assertOnlyFundsAreLacking() {
        assertThat(rig.outcomes().parts())
                .filteredOn(check -> !check.component().equals("funds"))
                .allMatch(check -> check.status() == ComponentHealth.Status.UP);
    }

    private void awaitWalletRejected() {
        OutcomeRig.awaitThat(
                () -> rig.pool.payouts().orElseThrow().health().cause().contains("cannot sign"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"solo", "prop"})
    void mergedBlocksThemselvesPayTheMinerWhoseAddressReceivesThem(String scheme) {
        Network namecoin = Network.named("namecoin").orElseThrow();
        String owner = Address.ofScript(Hex.decode("0014" + "11".repeat(20)), namecoin)
                .orElseThrow()
                .canonical();
        MergedCoin coin =
                MergedCoin.of(namecoin, new FakeMergedNode(1, FakeNode.HARD_BITS), owner.toUpperCase(Locale.ROOT));
        rig.start(builder -> payout(scheme).apply(builder).merge(coin));

        rig.credit(rig.pool.coins().get(1), owner, 100 * DUE);
        rig.advance(Duration.ofHours(5));

        assertThat(rig.check("payability NMC").status()).isEqualTo(ComponentHealth.Status.UP);
        assertThat(rig.pool.accountIssues("NMC")).isEmpty();
        rig.start(builder -> payout(scheme).apply(builder).merge(coin));
        assertThat(rig.pool.health().components()).noneMatch(part -> part.code().equals("WALLET_NOT_SET"));

        String next = Address.ofScript(Hex.decode("0014" + "22".repeat(20)), namecoin)
                .orElseThrow()
                .canonical();
        rig.start(builder -> payout(scheme)
                .apply(builder)
                .merge(MergedCoin.of(namecoin, new FakeMergedNode(1, FakeNode.HARD_BITS), next)));
        rig.advance(Duration.ofHours(5));
        assertThat(rig.check("payability NMC").remedy()).contains("former merged[].address", "payout paid");

        rig.pool
                .coins()
                .get(1)
                .treasury()
                .operatorLedger()
                .apply(new HandPaymentAction(Hash256.ofDisplay("ab".repeat(32)), Map.of(owner, 100 * DUE), 0));
        rig.advance(Duration.ofHours(1));
        assertThat(rig.check("payability NMC").status()).isEqualTo(ComponentHealth.Status.UP);
    }

    @Test
    void mergedCoinKeepsItsOwnChecksAfterRemoval() {
        Network namecoin = Network.named("namecoin").orElseThrow();
        String owner = Address.ofScript(Hex.decode("76a914" + "11".repeat(20) + "88ac"), namecoin)
                .orElseThrow()
                .canonical();
        String rewards = Address.ofScript(Hex.decode("0014" + "22".repeat(20)), namecoin)
                .orElseThrow()
                .canonical();
        MergedCoin coin = MergedCoin.of(namecoin, new FakeMergedNode(1, FakeNode.HARD_BITS), rewards);
        UnaryOperator<PoolBuilder> withSnapshots =
                builder -> paying(HOURLY).apply(builder).ledgerStore(new InMemoryLedgerStore());
        rig.start(builder -> withSnapshots.apply(builder).merge(coin));
        rig.credit(rig.pool.coins().get(1), owner, 100 * DUE);
        rig.runMinutes(1, () -> {});
        assertThat(rig.check("payability").status()).isEqualTo(ComponentHealth.Status.UP);
        assertThat(rig.check("payability NMC").cause()).contains("no wallet");
        assertThat(rig.pool.accountIssues("NMC")).containsOnlyKeys(owner);
        assertThat(rig.issues()).isEmpty();

        rig.start(withSnapshots);
        rig.runMinutes(1, () -> {});
        assertThat(rig.check("payability NMC").cause()).contains("no longer pays");

        var unpayable = raised(HealthCode.UNPAYABLE_COIN_REMOVED, () -> rig.pool.health());
        var removed = raised(HealthCode.COIN_REMOVED_WITH_BALANCES, () -> rig.pool.health());
        rig.start(builder -> withSnapshots.apply(builder).merge(coin));
        rig.runMinutes(1, () -> {});
        unpayable.assertEnded();
        removed.assertEnded();
    }

    @Test
    void dustInARemovedCoinIsNoIssueHoweverManyAreOwedIt() {
        Network namecoin = Network.named("namecoin").orElseThrow();
        PaymentPolicy policy = PaymentPolicy.defaults(namecoin);
        long dust = policy.dust() - 1;
        for (int miner = 0; miner <= policy.threshold() / dust; miner++) {
            rig.journal.append(MergedRecord.of(
                    namecoin.name(),
                    new CorrectionRecord().encode(LittleEndian.bytes(256), 1, dust, "chain", "N" + miner, "test")));
        }
        rig.journal.flush();

        rig.start(builder -> paying(HOURLY).apply(builder).ledgerStore(new InMemoryLedgerStore()));
        rig.runMinutes(1, () -> {});

        assertThat(rig.check("payability NMC").status()).isEqualTo(ComponentHealth.Status.UP);
        assertThat(rig.pool.health().troubles()).noneMatch(issue -> issue.code().equals("COIN_REMOVED_WITH_BALANCES"));
    }

    @Test
    void dueBalanceIsOverdueAfterThreeIntervalsUntilPaid() {
        rig.start(paying(HOURLY));
        rig.credit(ALICE, DUE);
        rig.credit(BOB, DUE - 1);
        rig.runMinutes(1, () -> {});
        rig.advance(Duration.ofMinutes(178));
        assertOnlyFundsAreLacking();
        rig.advance(Duration.ofMinutes(3));
        rig.assertFails("payment", "not been paid", ALICE);
        var overdue = raised(HealthCode.OVERDUE_BALANCES, () -> rig.pool.health());

        wallet.fund(10 * DUE);
        rig.pool.payouts().orElseThrow().runNow().join();
        rig.runMinutes(1, () -> {});
        overdue.assertEnded();
        rig.assertPasses();
    }

    @Test
    @Tag(Tags.SLOW)
    void hungPaymentThreadDoesNotSuppressCheck() throws InterruptedException {
        CountDownLatch wedged = new CountDownLatch(1);
        wallet.before = call -> {
            wedged.countDown();
            Threads.sleep(Long.MAX_VALUE); // Sleeps until the pool interrupts the thread.
            throw FakeWallet.unreachable(call);
        };
        rig.start(paying(HOURLY));
        rig.credit(ALICE, DUE);
        var unused = rig.pool.payouts().orElseThrow().runNow();
        wedged.await();
        rig.runMinutes(1, () -> {});
        rig.advance(Duration.ofHours(4));
        rig.assertFails("payment", "not been paid", ALICE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waitingTimeOfGrowingBalanceSurvivesRestarts(boolean hasStore) {
        InMemoryQueryStore store = new InMemoryQueryStore();
        UnaryOperator<PoolBuilder> settings = builder -> hasStore
                ? paying(HOURLY).apply(builder).store(store)
                : paying(HOURLY).apply(builder);
        rig.start(settings);
        rig.credit(BOB, DUE - 4);
        for (int run = 0; run < 4; run++) {
            assertOnlyFundsAreLacking();
            rig.credit(ALICE, DUE);
            rig.clock.advance(Duration.ofMinutes(50));
            rig.credit(BOB, 1); // The balance becomes due only after the last of these credits.
            rig.start(settings);
            long started = rig.journal.durableSequence();
            OutcomeRig.awaitThat(() -> !hasStore || store.position().sequence() >= started);
            rig.runMinutes(2, () -> {});
        }
        rig.assertFails("payment", "not been paid", ALICE);
    }

    @Test
    void downtimeDoesNotCountAsWaiting() {
        rig.start(paying(HOURLY));
        rig.credit(ALICE, DUE);
        rig.close();
        rig.clock.advance(Duration.ofDays(3));
        rig.start(paying(HOURLY));
        rig.runMinutes(5, () -> {});
        assertOnlyFundsAreLacking();
        rig.advance(Duration.ofHours(3));
        rig.assertFails("payment", "not been paid", ALICE);
    }

    @Test
    void unapprovedPaymentRunBecomesOverdue() {
        wallet.fund(10 * DUE);
        rig.start(paying(HOURLY.withApproval(Approval.HELD)));
        rig.credit(ALICE, DUE);
        rig.runMinutes(1, () -> {});
        rig.advance(Duration.ofHours(4));
        rig.assertFails("payment", "approval", ALICE);
        var overdue = raised(HealthCode.OVERDUE_APPROVAL, () -> rig.pool.health());

        rig.pool.payouts().orElseThrow().approve().join();
        rig.runMinutes(1, () -> {});
        overdue.assertEnded();
        rig.assertPasses();
    }

    @Test
    void onRequestScheduleFlagsUnconfirmedPaymentsButNotBalances() {
        wallet.fund(10 * DUE);
        rig.start(paying(HOURLY.withSchedule(PaymentPolicy.ON_REQUEST, HOURLY.checkInterval())));
        rig.credit(ALICE, DUE);
        rig.runMinutes(1, () -> {});
        rig.advance(Duration.ofDays(60));
        rig.assertPasses();

        rig.pool.payouts().orElseThrow().runNow().join();
        rig.advance(Duration.ofDays(3));
        rig.assertPasses();
        rig.advance(Duration.ofDays(1));
        rig.assertFails("payment", "unconfirmed", ALICE);

        var overdue = raised(HealthCode.OVERDUE_CONFIRMATION, () -> rig.pool.health());
        wallet.mine(10);
        rig.pool.payouts().orElseThrow().refresh().join();
        rig.runMinutes(1, () -> {});
        overdue.assertEnded();
    }
}
