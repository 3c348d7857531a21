package io.otedama;

import static io.otedama.testkit.Issues.raised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.account.Account;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.RunIds;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.health.HealthCode;
import io.otedama.internal.LittleEndian;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.EarningsRecord;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletReceipt;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeMergedNode;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FakeWallet;
import io.otedama.upstream.ScriptedUpstream;
import io.otedama.upstream.WorkSource;
import io.otedama.upstream.WorkSources;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The funds check of a whole pool, and the operator's actions that resolve it. */
class FundsOutcomeTest {
    private static final String POOL = FakeAddresses.of(9);
    private static final String ALICE = FakeAddresses.of(1);
    private static final String BOB = FakeAddresses.of(2);
    private static final long COIN = 100_000_000;
    private static final long REWARD = 50 * COIN;
    private static final PaymentPolicy ON_REQUEST =
            PaymentPolicy.defaults().withSchedule(PaymentPolicy.ON_REQUEST, Duration.ofSeconds(5));

    private final OutcomeRig rig = new OutcomeRig();
    private final FakeWallet wallet = new FakeWallet();

    @AfterEach
    void close() {
        rig.close();
    }

    private void start(OutcomeRig pool, String terms, PaymentPolicy policy) {
        pool.start(builder -> builder.payoutAddress(POOL)
                .payout(PayoutTerms.parse(terms))
                .payments(wallet, policy)
                .errorHandler((where, error, fatal) -> {}));
    }

    private void start(String terms) {
        start(rig, terms, ON_REQUEST);
    }

    /** Runs the two checks that a finding takes. A request on the payment thread waits for a reading that was slow. */
    private void check() {
        checkOnce();
        checkOnce();
    }

    private void checkOnce() {
        do {
            rig.pool.payouts().orElseThrow().inspect(access -> true).join();
            rig.advance(Duration.ofMinutes(1));
        } while (rig.check("funds").detail().contains("busy"));
    }

    private String code() {
        return rig.check("funds").code();
    }

    /** The node's clock does not follow the test's. */
    private List<String> issueCodes() {
        return rig.pool.health().troubles().stream()
                .map(Trouble::code)
                .filter(code -> !code.equals("CLOCK_SKEW"))
                .toList();
    }

    private Treasury treasury() {
        return rig.pool.coins().get(0).treasury();
    }

    private long payable(String account) {
        return treasury().account(account).payable();
    }

    private long boot() {
        return rig.pool.coins().get(0).accounting().gate().ask(Accounting::bootNumber);
    }

    /** Gives the wallet a reward whose coinbase has this boot number. */
    private Hash256 reward(int number, long boot, int confirmations) {
        return reward(POOL, number, boot, confirmations);
    }

    private Hash256 reward(String address, int number, long boot, int confirmations) {
        Hash256 block = Hash256.ofDisplay("%064x".formatted(number));
        byte[] script =
                ByteBuffer.allocate(30).put(new byte[] {1, 9, 20}).putLong(boot).array();
        wallet.listReward(
                new WalletReceipt(block, address, REWARD, block, number, rig.clock.epochMillis(), true, confirmations),
                script);
        wallet.fund(REWARD);
        rig.node.setPosition(block, BlockPosition.inChain(confirmations));
        return block;
    }

    @Test
    void shortfallNamesItsAmountAndEndsWhenWalletIsFunded() {
        wallet.fund(7 * COIN);
        start("pps:reserve=" + 8 * COIN);
        rig.credit(ALICE, 2 * COIN);
        check();

        var shortfall = raised(HealthCode.FUNDS_SHORTFALL, () -> rig.pool.health());
        assertThat(rig.check("funds").detail())
                .startsWith("the wallet lacks 3.00000000 BTC")
                .doesNotContain("overdrawn");
        assertThat(rig.check("funds").facts()).containsEntry("atStake", "300000000");

        rig.pool.payouts().orElseThrow().runNow().join();
        assertThat(wallet.transactions()).as("the check holds no payment").hasSize(1);

        wallet.fund(3 * COIN);
        wallet.mine(10);
        rig.pool.payouts().orElseThrow().refresh().join();
        check();
        assertThat(treasury().finances().join().fees())
                .as("the pool bore the transaction fee")
                .isNegative();
        shortfall.assertEnded();
        rig.assertPasses();
    }

    @Test
    void rewardThatWalletCanSpendBeforeLedgerMaturesItDoesNotEndShortfall() {
        wallet.fund(999 * COIN);
        start("pps:reserve=" + 1_000 * COIN);
        findBlock();
        check();
        assertThat(code()).isEqualTo("FUNDS_SHORTFALL");

        for (int i = 0; i < 102; i++) {
            rig.nextBlock();
        }
        wallet.fund(REWARD);
        check();
        assertThat(code()).isEqualTo("FUNDS_SHORTFALL");

        wallet.fund(COIN);
        check();
        assertThat(code()).isNotEqualTo("FUNDS_SHORTFALL");
    }

    @Test
    void feeOfPendingPaymentIsNoShortfall() {
        wallet.fund(10 * COIN);
        start("pps:reserve=" + 8 * COIN);
        rig.credit(ALICE, 2 * COIN);

        rig.pool.payouts().orElseThrow().runNow().join();
        check();

        assertThat(wallet.transactions()).hasSize(1);
        rig.assertPasses();
    }

    @Test
    void coldStorageIsCountedAndShownAsUnverified() {
        wallet.fund(COIN);
        start(rig, "pps:reserve=" + 8 * COIN, ON_REQUEST.withColdStorage(7 * COIN));
        check();
        rig.assertPasses();
        assertThat(rig.check("funds").detail()).contains("7.00000000 BTC", "unverified");

        rig.credit(ALICE, 1);
        check();
        assertThat(rig.check("funds").detail()).startsWith("the wallet lacks 0.00000001 BTC");
    }

    @Test
    void walletThatIsRescanningHasNoShortfall() {
        wallet.lag = "it is rescanning";
        start("pps:reserve=" + COIN);
        check();

        rig.assertPasses();
        assertThat(rig.check("funds").detail()).isEqualTo("not verified: it is rescanning");
    }

    @Test
    void lostRewardIsBookedOnceWhenMatureAndSharedByScheme() {
        start("prop:fee=200");
        rig.mine(rig.miner(ALICE), 3);
        rig.mine(rig.miner(BOB), 1);
        check();
        Hash256 block = reward(5, boot(), 3);
        check();
        var unbooked = raised(HealthCode.FUNDS_REWARDS_UNBOOKED, () -> rig.pool.health());
        assertThat(treasury().recoveredRewards()).isEmpty();

        rig.node.setPosition(block, BlockPosition.inChain(101));
        check();
        start("prop:fee=200");
        rig.node.setPosition(block, BlockPosition.inChain(101));
        check();
        unbooked.assertEnded();
        var unassigned = raised(HealthCode.FUNDS_REWARDS_UNASSIGNED, () -> rig.pool.health());
        assertThat(treasury().recoveredRewards())
                .containsExactly(new RecoveredReward(block.toString(), 5, REWARD, true));
        assertThat(treasury().finances().join().payable()).isZero();

        assertThat(treasury().share(RewardSharing.byScheme("restore")).credits())
                .isEqualTo(Map.of(ALICE, 3_675_000_000L, BOB, 1_225_000_000L, "pool:fee", COIN));
        check();
        unassigned.assertEnded();
        rig.assertPasses();
        assertThat(List.of(payable(ALICE), payable(BOB))).containsExactly(3_675_000_000L, 1_225_000_000L);
        assertThatThrownBy(() -> treasury().share(RewardSharing.byScheme("again")))
                .hasMessageContaining("no reward is unassigned");
    }

    @Test
    void lostRewardIsFoundAtAFormerAddressButNotAtAMiners() {
        wallet.listsRewards = true;
        start("prop");
        rig.mine(rig.miner(ALICE), 1);
        Hash256 block = reward(FakeAddresses.of(8), 5, boot(), 101);
        var unused = reward(ALICE, 6, boot(), 101);

        check();

        assertThat(treasury().recoveredRewards())
                .containsExactly(new RecoveredReward(block.toString(), 5, REWARD, true));
    }

    @Test
    void lostRewardIsFoundByAPoolThatNowMinesOnlyUpstreamAndHasNoAddress() {
        wallet.listsRewards = true;
        WorkSource upstream =
                WorkSource.of("a", new ScriptedUpstream(rig.clock, 1)).withEarningsAccount(BOB);
        rig.start(builder -> builder.payoutAddress(null)
                .payout(PayoutTerms.parse("pplns"))
                .payments(wallet, ON_REQUEST)
                .upstreams(WorkSources.of(upstream)));
        Hash256 block = reward(5, boot(), 101);
        var unused = reward(BOB, 6, boot(), 101);

        check();

        assertThat(treasury().recoveredRewards())
                .containsExactly(new RecoveredReward(block.toString(), 5, REWARD, true));
    }

    @Test
    void lostRewardIsFoundAtAFormerAddressWhileAnUpstreamPaysThePresentOne() {
        wallet.listsRewards = true;
        start("prop");
        rig.pool.coins().get(0).accounting().gate().write(EarningsRecord.of(0, 1, POOL, "daily", 100));
        Hash256 block = reward(FakeAddresses.of(8), 5, boot(), 101);
        var unused = reward(POOL, 6, boot(), 101);

        check();

        assertThat(treasury().recoveredRewards())
                .containsExactly(new RecoveredReward(block.toString(), 5, REWARD, true));
    }

    @Test
    void firstSearchForLostRewardsHasNoLimit() {
        wallet.listsRewards = true;
        start("prop");
        Hash256 block = reward(5, boot(), 29_996);
        rig.pool.coins().get(0).accounting().onTip(30_000, false);

        check();

        assertThat(treasury().recoveredRewards())
                .containsExactly(new RecoveredReward(block.toString(), 5, REWARD, true));
    }

    @Test
    void whatWalletHasPaidOutOfUnassignedRewardIsNoShortfallUntilItIsOwedAgain() {
        start("pplns");
        Hash256 block = reward(5, boot(), 101);
        check();
        rig.pool
                .coins()
                .get(0)
                .accounting()
                .gate()
                .write(new CorrectionRecord()
                        .encode(
                                LittleEndian.bytes(512),
                                rig.clock.epochMillis(),
                                10 * COIN,
                                "pool:fee",
                                ALICE,
                                "excess"));
        rig.pool.payouts().orElseThrow().runNow().join();
        check();
        assertThat(rig.check("funds").detail()).contains("pool:unassigned").doesNotContain("the wallet lacks");

        treasury().share(RewardSharing.byList(block, Map.of(BOB, REWARD), "list"));
        check();
        assertThat(rig.check("funds").detail())
                .startsWith("the wallet lacks 10.0000")
                .contains("own accounts are overdrawn by 10.0000");
    }

    @Test
    void unassignedRewardDoesNotHideSmallerShortfall() {
        start("pplns");
        reward(5, boot(), 101);
        check();
        rig.credit(ALICE, COIN);

        check();

        assertThat(code()).isEqualTo("FUNDS_SHORTFALL");
        assertThat(rig.check("funds").detail()).contains("lacks 1.00000000 BTC", "pool:unassigned");
    }

    @Test
    void rewardOfRegionalBlockThatNeverArrivedIsRecovered() {
        start("pplns");
        Hash256 block = reward(5, RunIds.of(-1), 101);
        check();

        assertThat(treasury().recoveredRewards())
                .containsExactly(new RecoveredReward(block.toString(), 5, REWARD, true));
    }

    @Test
    void mergedRewardWhoseBlockIsPrunedIsDatedByItsHeader() {
        Network namecoin = Network.named("namecoin").orElseThrow();
        String owner = Address.ofScript(Hex.decode("76a914" + "11".repeat(20) + "88ac"), namecoin)
                .orElseThrow()
                .canonical();
        FakeMergedNode pruned = new FakeMergedNode(1, FakeNode.HARD_BITS);
        pruned.chain = block -> BlockPosition.inChain(500);
        rig.start(builder -> builder.payout(PayoutTerms.parse("pplns"))
                .merge(MergedCoin.of(namecoin, pruned, owner).paidFrom(wallet, ON_REQUEST)));
        Hash256 older = Hash256.ofDisplay("0a".repeat(Hash256.BYTES));
        Hash256 lost = Hash256.ofDisplay("0b".repeat(Hash256.BYTES));
        wallet.listReward(new WalletReceipt(older, owner, REWARD, older, 4, boot() - 1, true, 501), new byte[0]);
        wallet.listReward(new WalletReceipt(lost, owner, REWARD, lost, 5, boot() + 1, true, 500), new byte[0]);
        wallet.fund(2 * REWARD);

        Treasury merged = rig.pool.coins().get(1).treasury();
        while (merged.recoveredRewards().isEmpty() && rig.clock.epochMillis() - boot() < 3_600_000) {
            rig.pool
                    .coins()
                    .get(1)
                    .payouts()
                    .orElseThrow()
                    .inspect(access -> true)
                    .join();
            rig.advance(Duration.ofMinutes(1));
        }

        assertThat(merged.recoveredRewards()).containsExactly(new RecoveredReward(lost.toString(), 5, REWARD, true));
    }

    @Test
    void listIsBookedWholeOrNotAtAll() {
        start("pplns");
        Hash256 block = reward(5, boot(), 101);
        reward(6, boot(), 101);
        check();

        assertThatThrownBy(() ->
                        treasury().share(RewardSharing.byList(block, Map.of(ALICE, COIN, "nobody", COIN), "list")))
                .isInstanceOf(ConfigurationException.class);
        assertThatThrownBy(() -> treasury().share(RewardSharing.byList(block, Map.of(ALICE, REWARD, BOB, 1L), "list")))
                .hasMessageContaining("more than the reward");
        assertThatThrownBy(() -> treasury().share(RewardSharing.byScheme("no shares")))
                .hasMessageContaining("no miner has work");
        assertThatThrownBy(() -> rig.pool
                        .corrections()
                        .orElseThrow()
                        .write(new Correction("pool:unassigned", ALICE, COIN, "around the list")))
                .hasMessageContaining("ledger share");
        assertThat(payable(ALICE)).isZero();

        treasury().share(RewardSharing.byList(block, Map.of(ALICE, 49 * COIN), "Rückerstattung für März"));
        treasury().share(RewardSharing.writeOff("no records"));
        check();
        rig.assertPasses();
        assertThat(payable(ALICE)).isEqualTo(49 * COIN);
        assertThat(treasury().finances().join().fees()).isEqualTo(51 * COIN);
    }

    @Test
    void recoveredRewardIsWithdrawnWhileItsBlockIsOutsideTheChain() {
        start("pplns");
        Hash256 kept = reward(5, boot(), 102);
        Hash256 block = reward(6, boot(), 101);
        check();
        rig.node.setPosition(block, BlockPosition.STALE);
        check();
        assertThat(payable("pool:unassigned"))
                .as("while the wallet still has the block")
                .isEqualTo(2 * REWARD);

        wallet.blocks.put(6, Hash256.ZERO);
        wallet.sweep();
        wallet.fund(REWARD);
        check();
        assertThat(treasury().recoveredRewards())
                .extracting(RecoveredReward::block)
                .containsExactly(kept.toString());
        assertThatThrownBy(() -> treasury().share(RewardSharing.byList(block, Map.of(ALICE, COIN), "restore")))
                .hasMessageContaining("no reward of block");
        start("pplns");
        rig.node.setPosition(block, BlockPosition.STALE);
        check();
        assertThat(payable("pool:unassigned")).isEqualTo(REWARD);

        wallet.blocks.remove(6);
        wallet.fund(REWARD);
        rig.node.setPosition(block, BlockPosition.inChain(110));
        check();
        assertThat(payable("pool:unassigned")).isEqualTo(2 * REWARD);
    }

    @Test
    void shortfallNamesTheSharedRewardWhoseBlockHasLeftTheChain() {
        start("pplns");
        Hash256 kept = reward(5, boot(), 102);
        Hash256 block = reward(6, boot(), 101);
        check();
        treasury().share(RewardSharing.byList(kept, Map.of(ALICE, REWARD), "lost"));
        treasury().share(RewardSharing.byList(block, Map.of(BOB, REWARD), "lost"));

        rig.node.setPosition(block, BlockPosition.STALE);
        wallet.blocks.put(6, Hash256.ZERO);
        wallet.sweep();
        wallet.fund(REWARD);
        check();
        check();

        assertThat(rig.pool.health().troubles())
                .filteredOn(issue -> issue.code().equals("FUNDS_SHORTFALL"))
                .singleElement()
                .extracting(Trouble::detail)
                .asString()
                .contains("reorganisation", block.toString())
                .doesNotContain(kept.toString());
    }

    @Test
    void rewardsOfOtherSoftwareAndOrphansAreLeftAlone() {
        start("pplns");
        reward(5, 0, 101);
        rig.node.setPosition(reward(6, boot(), 3), BlockPosition.STALE);
        check();

        assertThat(issueCodes()).isEmpty();
        assertThat(treasury().recoveredRewards()).isEmpty();
    }

    @Test
    void depositLetsCorrectionRepayDebtAndIsBookedOncePerReference() {
        start("pplns");
        Correction repayment = new Correction("pool:fee", ALICE, COIN, "debt");
        assertThatThrownBy(() -> rig.pool.corrections().orElseThrow().write(repayment))
                .isInstanceOf(PoolException.class);

        wallet.fund(COIN);
        Deposit deposit = new Deposit("pool:fee", COIN, "own coins", "key");
        assertThat(treasury().deposit(deposit).after()).isEqualTo(COIN);
        assertThat(treasury().deposit(deposit).repeated()).isTrue();
        assertThatThrownBy(() -> treasury().deposit(new Deposit("pool:fee", 5, "other", "key")))
                .hasMessageContaining("already used");
        assertThatThrownBy(() -> treasury().deposit(new Deposit("pool:fee", Long.MAX_VALUE, "typo")))
                .hasMessageContaining("Check the amount");
        rig.pool.corrections().orElseThrow().write(repayment);

        assertThat(payable(ALICE)).isEqualTo(COIN);
        assertThat(treasury().finances().join().fees()).isZero();
    }

    @Test
    void newLedgerBesideEarlierPaymentsIsDegradedUntilConfirmed() {
        wallet.fund(10 * COIN);
        try (OutcomeRig earlier = new OutcomeRig()) {
            start(earlier, "pplns", ON_REQUEST);
            earlier.credit(ALICE, COIN);
            earlier.pool.payouts().orElseThrow().runNow().join();
            wallet.mine(10);
            start(earlier, "pplns", ON_REQUEST);
            earlier.pool.payouts().orElseThrow().inspect(access -> true).join();
            assertThat(earlier.pool.health().troubles()).as("its own payment").isEmpty();
        }

        start("pplns");
        check();
        assertThat(issueCodes()).containsExactly("LEDGER_NEW_BESIDE_USED_WALLET");
        start("pplns");
        assertThat(issueCodes()).containsExactly("LEDGER_NEW_BESIDE_USED_WALLET");

        var doubted = raised(HealthCode.LEDGER_NEW_BESIDE_USED_WALLET, () -> rig.pool.health());
        assertThat(treasury().confirmNewLedger()).isTrue();
        doubted.assertEnded();
        start("pplns");
        check();
        assertThat(issueCodes()).isEmpty();
        assertThat(treasury().confirmNewLedger()).isFalse();
    }

    @Test
    void withdrawalDoesNotHideEarlierPaymentsFromNewLedger() {
        wallet.fund(10 * COIN);
        try (OutcomeRig earlier = new OutcomeRig()) {
            start(earlier, "pplns", ON_REQUEST);
            earlier.credit(ALICE, COIN);
            earlier.pool.payouts().orElseThrow().runNow().join();
            wallet.mine(10);
        }
        wallet.spendElsewhere(List.of());
        wallet.mine(10);

        start("pplns");
        check();

        assertThat(issueCodes()).containsExactly("LEDGER_NEW_BESIDE_USED_WALLET");
    }

    @Test
    void rewardOfEarlierLedgerIsReportedButNotBooked() {
        start("pplns");
        reward(5, boot() - 1, 101);
        check();

        assertThat(issueCodes()).containsExactly("LEDGER_NEW_BESIDE_USED_WALLET");
        assertThat(treasury().recoveredRewards()).isEmpty();
    }

    private void deposit(long amount) {
        treasury().deposit(new Deposit("pool:fee", amount, "own coins"));
    }

    private void correct(String from, long amount) {
        rig.pool.corrections().orElseThrow().write(new Correction(from, BOB, amount, "refund"));
    }

    /** Records block 1 with one confirmation, without telling the wallet. */
    private Hash256 findBlock() {
        rig.mine(rig.miner(ALICE), 1);
        Hash256 block = Hash256.ofDisplay("%064x".formatted(1));
        rig.node.setPosition(block, BlockPosition.inChain(1));
        for (BlockRecord.Status status : List.of(BlockRecord.Status.FOUND, BlockRecord.Status.IN_CHAIN)) {
            BlockRecord record = new BlockRecord()
                    .encode(LittleEndian.bytes(512), rig.clock.epochMillis(), status, 1, block, 1, 1, 1, REWARD, 0);
            rig.pool.coins().get(0).accounting().gate().write(record);
        }
        return block;
    }

    @Test
    void foreignAddressDegradesAtStartupUnlessDeclared() {
        wallet.foreignAddress = POOL;
        wallet.listsRewards = true;
        start("pplns");
        rig.pool.payouts().orElseThrow().inspect(access -> true).join();
        assertThat(issueCodes()).containsExactly("FUNDS_ADDRESS_FOREIGN");

        var foreign = raised(HealthCode.FUNDS_ADDRESS_FOREIGN, () -> rig.pool.health());
        start(rig, "pplns", ON_REQUEST.withExternalAddress(true));
        findBlock();
        rig.credit("pool:fee", COIN);
        check();
        foreign.assertEnded();
        assertThat(issueCodes()).isEmpty();
        assertThat(rig.check("funds").detail()).contains("external address");
    }

    @Test
    void leftoverAddressOfAPoolThatMinesOnlyUpstreamIsNoIssue() {
        wallet.foreignAddress = POOL;
        WorkSource upstream =
                WorkSource.of("a", new ScriptedUpstream(rig.clock, 1)).withEarningsAccount(BOB);
        rig.start(builder -> builder.payoutAddress(POOL)
                .payout(PayoutTerms.parse("pplns"))
                .payments(wallet, ON_REQUEST)
                .upstreams(WorkSources.of(upstream)));
        check();
        assertThat(issueCodes()).doesNotContain("FUNDS_ADDRESS_FOREIGN");
    }

    @Test
    void rewardIsFollowedFromItsFirstConfirmationDespiteSurplus() {
        wallet.listsRewards = true;
        wallet.fund(10 * REWARD);
        start("pplns");
        Hash256 block = findBlock();
        check();
        var missing = raised(HealthCode.FUNDS_REWARDS_MISSING, () -> rig.pool.health());
        assertThat(rig.check("funds").detail()).contains("50.00000000 BTC", block.toString());

        reward(1, boot(), 1);
        check();
        missing.assertEnded();
        rig.assertPasses();
    }

    @Test
    void walletThatStaysUnreadableDegradesHealth() {
        start("pplns");
        wallet.lag = "it is rescanning";
        check();
        check();
        rig.assertPasses();
        check();
        var unverified = raised(HealthCode.FUNDS_UNVERIFIED, () -> rig.pool.health());
        assertThat(rig.check("funds").detail()).contains("it is rescanning");

        wallet.lag = null;
        check();
        unverified.assertEnded();
        rig.assertPasses();
    }

    @Test
    void unspendableCoinsAreListedAndNotReportedAsGone() {
        wallet.unspendable = Map.of("frozen (thaw it)", 2 * COIN);
        start("pplns");
        rig.credit(ALICE, 2 * COIN);
        check();
        var unspendable = raised(HealthCode.FUNDS_UNSPENDABLE, () -> rig.pool.health());
        assertThat(rig.check("funds").detail()).contains("2.00000000 BTC is frozen (thaw it)");

        rig.credit(ALICE, 1);
        check();
        assertThat(code()).isEqualTo("FUNDS_SHORTFALL");
        assertThat(rig.check("funds").detail()).contains("2.00000000 BTC is frozen (thaw it)");

        wallet.unspendable = Map.of();
        wallet.fund(2 * COIN + 1);
        check();
        unspendable.assertEnded();
        rig.assertPasses();
    }

    @Test
    void outflowOfFeesAndSettledCoinsIsReportedUntilBooked() {
        wallet.fund(5 * COIN);
        start("pplns");
        rig.pool.accounts().put(Account.named("carol")).join();
        rig.credit("carol", 4 * COIN);
        rig.credit("pool:fee", COIN);
        rig.pool.accounts().settle("carol", "BTC", 4 * COIN).join();
        assertThat(treasury().finances().join().settled()).isEqualTo(4 * COIN);
        check();
        rig.assertPasses();

        wallet.sweep();
        check();
        var outflow = raised(HealthCode.FUNDS_OUTFLOW_UNBOOKED, () -> rig.pool.health());
        assertThat(rig.check("funds").facts()).containsEntry("atStake", "500000000");

        assertThatThrownBy(() -> treasury().withdraw(new Withdrawal("pool:settled", 5 * COIN, "sweep")))
                .hasMessageContaining("only 4 BTC");
        Withdrawal settled = new Withdrawal("pool:settled", 4 * COIN, "sweep", "key");
        assertThat(treasury().withdraw(settled).after()).isZero();
        assertThat(treasury().withdraw(settled).repeated()).isTrue();
        treasury().withdraw(new Withdrawal("pool:fee", COIN, "sweep"));
        check();
        outflow.assertEnded();
        start("pplns");
        check();
        rig.assertPasses();
    }

    @Test
    void thePrintedCommandBooksEachOutflowOnce() {
        wallet.fund(4 * COIN);
        start("pplns");
        rig.credit("pool:fee", 4 * COIN);
        for (long left : List.of(3 * COIN, 2 * COIN)) {
            wallet.sweep();
            wallet.fund(left);
            check();
            Matcher reference = Pattern.compile("--reference ([\\w-]+)")
                    .matcher(rig.check("funds").detail());
            Withdrawal printed = new Withdrawal("pool:fee", COIN, "fees", reference.find() ? reference.group(1) : null);

            treasury().withdraw(printed);
            start("pplns");
            treasury().withdraw(printed);

            assertThat(treasury().finances().join().fees()).isEqualTo(left);
        }
    }

    @Test
    void anUnconfirmedGapHasNoCommandThatBooksIt() {
        start("pplns");
        rig.credit("pool:fee", COIN);
        checkOnce();
        assertThat(rig.check("funds").detail()).contains("to be confirmed").doesNotContain("--amount");
        checkOnce();
        assertThat(rig.check("funds").detail()).contains("--amount " + COIN);
    }

    @Test
    void settledCoinsInWalletCannotBecomeDeposit() {
        wallet.fund(COIN);
        start("pplns");
        rig.pool.accounts().put(Account.named("carol")).join();
        rig.credit("carol", COIN);
        rig.pool.accounts().settle("carol", "BTC", COIN).join();

        assertThatThrownBy(() -> deposit(1)).hasMessageContaining("only 0 BTC");
        assertThatThrownBy(() -> treasury().withdraw(new Withdrawal("pool:settled", COIN, "never sent")))
                .hasMessageContaining("Send the coins first");
    }

    @Test
    void concurrentDepositsBookOnlyUnexplainedCoinsAndColdStorage() {
        wallet.fund(10 * COIN);
        start(rig, "pplns", ON_REQUEST.withColdStorage(COIN));
        rig.credit(ALICE, 8 * COIN);
        assertThatThrownBy(() -> treasury().preview(new Deposit("pool:fee", 3 * COIN + 1, "too much")))
                .hasMessageContaining("only 3 BTC");

        Stream.generate(() -> CompletableFuture.runAsync(() -> deposit(COIN), task -> new Thread(task).start()))
                .limit(8)
                .toList()
                .forEach(attempt -> attempt.exceptionally(rejected -> null).join());

        assertThat(treasury().finances().join().fees()).isEqualTo(3 * COIN);
    }

    @Test
    void rewardsThatLedgerHasYetToCreditAreNoDeposit() {
        wallet.listsRewards = true;
        start("pplns");
        Hash256 early = findBlock();
        wallet.listReward(new WalletReceipt(early, POOL, REWARD, early, 1, 0, true, 101), new byte[0]);
        wallet.fund(REWARD);
        reward(5, boot(), 101);
        reward(6, 0, 101);

        assertThatThrownBy(() -> deposit(REWARD + 1)).hasMessageContaining("only 50 BTC");
        deposit(REWARD);
    }

    @Test
    void unreadableWalletPermitsOnlyRepeatedDeposits() {
        wallet.fund(10 * COIN);
        start("pps:reserve=" + 5 * COIN);
        Deposit booked = new Deposit("pool:fee", COIN, "own coins", "key");
        treasury().deposit(booked);
        wallet.lag = "it is rescanning";

        assertThat(treasury().deposit(booked).repeated()).isTrue();
        assertThatThrownBy(() -> deposit(1)).hasMessageContaining("it is rescanning");
        assertThatThrownBy(() -> correct("pool:fee", COIN)).hasMessageContaining("it is rescanning");
        assertThatThrownBy(() -> correct("pool:reserve", 1)).hasMessageContaining("it is rescanning");

        wallet.lag = null;
        correct("pool:fee", COIN);
    }

    @Test
    void correctionCannotSpendReserveThatWasOnlyDeclared() {
        wallet.fund(3 * COIN);
        start("pps:reserve=" + 8 * COIN);
        rig.credit(ALICE, 2 * COIN);

        assertThatThrownBy(() -> correct("pool:reserve", COIN + 1)).hasMessageContaining("only 1 BTC");
        correct("pool:reserve", COIN);
        rig.pool.corrections().orElseThrow().write(new Correction("pool:reserve", "pool:fee", COIN, "detour"));
        assertThatThrownBy(() -> correct("pool:fee", 1)).hasMessageContaining("only 0 BTC");
    }

    /** Starts a pool whose wallet, like one that was restored from its seed, recognises none of the pool's payments. */
    private void startWithWalletFromSeed() {
        InvocationHandler fromSeed = (proxy, method, arguments) ->
                method.getName().equals("origin") ? Wallet.Origin.OTHER : method.invoke(wallet, arguments);
        Wallet restored =
                (Wallet) Proxy.newProxyInstance(Wallet.class.getClassLoader(), new Class<?>[] {Wallet.class}, fromSeed);
        wallet.now = rig.clock::epochMillis;
        wallet.fund(10 * COIN);
        rig.start(builder -> builder.payoutAddress(POOL)
                .payout(PayoutTerms.parse("pplns"))
                .payments(restored, ON_REQUEST)
                .errorHandler((where, error, fatal) -> {}));
        rig.credit(ALICE, COIN);
    }

    private void loseUnbookedCoins() {
        wallet.fund(5 * COIN);
        check();
        wallet.sweep();
        wallet.fund(2 * COIN);
        check();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void ownPaymentThatWalletHasForgottenIsNotNamedAsOutflow(boolean isConfirmed) {
        startWithWalletFromSeed();
        rig.pool.payouts().orElseThrow().runNow().join();
        if (isConfirmed) {
            wallet.mine(100);
            rig.pool.payouts().orElseThrow().runNow().join();
        }
        Hash256 txid = wallet.sentSince(0).get(0).txid();
        wallet.payeesUnknown.add(txid);

        loseUnbookedCoins();

        assertThat(rig.check("funds").detail()).contains("the wallet covers").doesNotContain(txid.toString());
    }

    /** It may be a payment that a restore has lost, or a theft with a copy of the seed. */
    @Test
    void unrecordedOutflowWithUnknownPayeesIsNamedWithoutClaimingWhoSentIt() {
        startWithWalletFromSeed();
        Hash256 txid = wallet.pay(List.of(), List.of(new PaymentOutput(new byte[] {0x52, 0x53}, COIN)));
        wallet.payeesUnknown.add(txid);

        loseUnbookedCoins();

        assertThat(rig.check("funds").detail()).contains(txid.toString()).doesNotContain("did not make");
    }

    @Test
    void walletWithoutOptionalMethodsRaisesNoIssueWhileItsChangeIsPending() {
        Wallet minimal = (Wallet) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Wallet.class},
                (proxy, method, arguments) -> method.isDefault()
                        ? InvocationHandler.invokeDefault(proxy, method, arguments)
                        : method.invoke(wallet, arguments));
        wallet.fund(3 * COIN);
        rig.start(builder ->
                builder.payoutAddress(POOL).payout(PayoutTerms.parse("pplns")).payments(minimal, ON_REQUEST));
        findBlock();
        rig.credit(ALICE, 2 * COIN);
        rig.credit("pool:fee", COIN);
        rig.pool.payouts().orElseThrow().runNow().join();
        assertThat(wallet.transactions()).hasSize(1);

        for (int i = 0; i < 3; i++) {
            check();
            rig.assertPasses();
        }
    }

    @Test
    void mergedCoinIsComparedWithItsOwnWallet() {
        Network namecoin = Network.named("namecoin").orElseThrow();
        String owner = Address.ofScript(Hex.decode("76a914" + "22".repeat(20) + "88ac"), namecoin)
                .orElseThrow()
                .canonical();
        FakeWallet own = new FakeWallet();
        own.foreignAddress = owner;
        own.fund(COIN);
        wallet.fund(REWARD);
        rig.start(builder -> builder.payout(PayoutTerms.parse("pplns"))
                .payments(wallet, ON_REQUEST)
                .merge(MergedCoin.of(namecoin, new FakeMergedNode(1, FakeNode.HARD_BITS), owner)
                        .paidFrom(own, ON_REQUEST)));
        PoolCoin merged = rig.pool.coins().get(1);

        assertThatThrownBy(() -> merged.treasury().deposit(new Deposit("pool:fee", COIN + 1, "too much")))
                .hasMessageContaining("only 1 NMC");
        merged.treasury().deposit(new Deposit("pool:fee", COIN, "own coins"));
        own.sweep();
        for (int i = 0; i < 3; i++) {
            merged.payouts().orElseThrow().inspect(access -> true).join();
            check();
        }

        assertThat(issueCodes()).contains("FUNDS_ADDRESS_FOREIGN", "FUNDS_OUTFLOW_UNBOOKED");
        assertThat(code()).as("the primary coin").isEmpty();
    }
}
