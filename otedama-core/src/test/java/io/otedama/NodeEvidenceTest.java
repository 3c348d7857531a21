package io.otedama;

import static io.otedama.OutcomeRig.awaitThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.account.Account;
import io.otedama.account.AccountPolicy;
import io.otedama.account.Logins;
import io.otedama.account.Payout;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.coin.CoinAccounting;
import io.otedama.ledger.Bucket;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutStatus;
import io.otedama.payout.PayoutTerms;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.FundsRecord;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeWallet;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Decisions about money that wait for what the node says. */
class NodeEvidenceTest {
    private static final long COIN = 100_000_000;
    private static final String ALICE = FakeAddresses.of(1);
    private static final Duration DELAY = Duration.ofDays(1);

    private final OutcomeRig rig = new OutcomeRig();
    private final FakeWallet wallet = new FakeWallet();

    @BeforeEach
    void startFirst() {
        wallet.now = rig.clock::epochMillis;
        start(builder -> builder);
        rig.mine(rig.miner(ALICE), 2);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void start(UnaryOperator<PoolBuilder> more) {
        rig.start(builder -> more.apply(builder.payoutAddress(FakeAddresses.of(9))
                .payout(PayoutTerms.of("pplns"))
                .accounts(AccountPolicy.defaults().withLogins(Logins.BOTH).withAddressDelay(DELAY))
                .payments(
                        wallet, PaymentPolicy.defaults().withSchedule(PaymentPolicy.ON_REQUEST, Duration.ofSeconds(5)))
                .errorHandler((where, error, fatal) -> {})));
    }

    private void startOnLaggingNode() {
        start(builder -> {
            rig.node.isBehind = true;
            return builder;
        });
    }

    private BooksGate gate() {
        return rig.pool.coins().get(0).accounting().gate();
    }

    private void credit(String account) {
        rig.credit(account, COIN);
        wallet.fund(2 * COIN);
    }

    private PayoutStatus pay() {
        return rig.pool.payouts().orElseThrow().runNow().join();
    }

    private long payable(String account) {
        return gate().ask(ledger -> ledger.ledger().balance(ledger.accounts().find(account), Bucket.PAYABLE));
    }

    @Test
    void restoreTakesItsHeightFromACurrentNode() {
        long end = rig.journal.durableSequence();
        rig.truncateJournal(end);
        rig.journal.restoredSequence = end;
        startOnLaggingNode();
        rig.nextBlock();

        rig.node.isBehind = false;
        rig.node.pushBlock(9, 1);

        awaitThat(() -> !gate().ask(ledger -> ledger.reconciliations().lacksHeight()));
        int height = gate().ask(
                        ledger -> ledger.reconciliations().gap().orElseThrow().height());
        assertThat(height).isEqualTo(8);
    }

    @Test
    void restoredBackupPaysOnlyAfterTheSearchForLaterBlocks() {
        credit(ALICE);
        rig.truncateJournal(rig.journal.durableSequence());
        rig.journal.append(FundsRecord.runCut(rig.clock.epochMillis()));
        rig.journal.flush();
        startOnLaggingNode();

        PayoutStatus waiting = pay();
        assertThat(payable(ALICE)).isEqualTo(COIN);
        assertThat(waiting.reason()).contains("restored backup");

        rig.node.isBehind = false;
        rig.node.push(rig.node.template(1, Network.BITCOIN_REGTEST.genesis()), false);
        awaitThat(() -> payable(ALICE) == 0);
    }

    @Test
    void lostBlockIsReversedOnlyWhileTheNodeConfirmsTheLoss() {
        Hash256 block = Hash256.ofDisplay("ab".repeat(Hash256.BYTES));
        TrackedBlock tracked = new TrackedBlock(block, 1, rig.newestJob().number(), 1, COIN, 0);
        for (Status status : List.of(Status.FOUND, Status.IN_CHAIN, Status.MATURE, Status.LOST)) {
            gate().write(CoinAccounting.recordOf(rig.clock.epochMillis(), tracked, status, 1));
        }
        Treasury treasury = rig.pool.coins().get(0).treasury();
        Reversal reversal = new Reversal(block, "reorganisation");

        rig.node.setPosition(block, BlockPosition.inChain(101));
        assertThatThrownBy(() -> treasury.reverse(reversal)).hasMessageContaining("is in the node's best chain");
        rig.node.setPosition(block, BlockPosition.UNKNOWN);
        assertThatThrownBy(() -> treasury.reverse(reversal)).hasMessageContaining("cannot confirm");

        rig.node.setPosition(block, BlockPosition.STALE);
        assertThat(treasury.reverse(reversal).reversed()).isPositive();
    }

    @Test
    void clockThatIsAheadOfTheNodesEndsNoAddressDelay() {
        register("bob", FakeAddresses.of(2));
        register("carol", FakeAddresses.of(3));
        rig.clock.advance(DELAY);
        register("bob", FakeAddresses.of(4));
        credit("bob");
        credit("carol");

        rig.clock.shiftWallClock(DELAY.multipliedBy(2));
        var unused = pay();
        assertThat(payable("bob")).isEqualTo(COIN);
        assertThat(payable("carol")).isZero();

        rig.clock.advance(DELAY);
        wallet.mine(10);
        unused = pay();
        assertThat(payable("bob")).isZero();
    }

    @Test
    void editUnderAClockThatIsAheadKeepsTheAddressDelay() {
        register("bob", FakeAddresses.of(2));
        register("bob", FakeAddresses.of(4));
        credit("bob");

        rig.clock.shiftWallClock(DELAY.multipliedBy(2));
        rig.pool
                .accounts()
                .put(rig.pool.accounts().find("bob").orElseThrow().withFee(50))
                .join();
        var unused = pay();

        assertThat(payable("bob")).isEqualTo(COIN);
    }

    @Test
    void addressDelayThatStartsUnderAClockThatIsBehindLastsInFull() {
        register("bob", FakeAddresses.of(2));
        rig.clock.shiftWallClock(DELAY.multipliedBy(-2));
        register("bob", FakeAddresses.of(4));
        credit("bob");

        rig.clock.shiftWallClock(DELAY.multipliedBy(2));
        var unused = pay();
        assertThat(payable("bob")).isEqualTo(COIN);

        rig.clock.advance(DELAY);
        unused = pay();
        assertThat(payable("bob")).isZero();
    }

    @Test
    void clockThatIsAheadOfTheNodesAllowsNoSettlementDuringTheAddressDelay() {
        register("bob", FakeAddresses.of(2));
        Account bob = rig.pool.accounts().find("bob").orElseThrow();
        rig.pool.accounts().put(bob.withPayout("BTC", Payout.NONE)).join();
        credit("bob");

        rig.clock.shiftWallClock(DELAY.multipliedBy(2));

        assertThatThrownBy(() -> rig.pool.accounts().settle("bob", "BTC", COIN).join())
                .hasMessageContaining("were changed recently");
    }

    private void register(String name, String address) {
        Account account = rig.pool.accounts().find(name).orElse(Account.named(name));
        rig.pool.accounts().put(account.withPayout("BTC", Payout.to(address))).join();
    }
}
